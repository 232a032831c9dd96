package dev.lockstep.report;

import dev.lockstep.page.Block;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.Form;
import dev.lockstep.page.Multiples;
import dev.lockstep.page.Point;
import dev.lockstep.page.Prose;
import dev.lockstep.page.Series;
import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.CellResult;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.NumericAxis;
import dev.lockstep.sweep.SweepResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The figures of a sweep as charts. Over an axis of numbers, if there is one, they are lines with bands; what would be too many
 * lines for one chart becomes small charts beside each other. Cells that are no grid are points over each parameter.
 */
final class SweepCharts {

    /** More lines than that cannot be told apart. */
    private static final int MOST_LINES = 12;

    /** More of them are clearer in several charts, if there is something to tell these apart by. */
    private static final int MOST_TOGETHER = 6;

    /** More bars than that in a chart are a wall. */
    private static final int MOST_BARS = 40;

    private final SweepResult result;
    private final List<Axis> axes;
    private final @Nullable NumericAxis over;

    /** The charts of a sweep. */
    SweepCharts(SweepResult result) {
        this.result = result;
        this.axes = result.plan().varying();
        this.over = NumericAxis.among(axes).orElse(null);
    }

    /** Charts for each of these figures that has a value in some cells, and one for all of them together. */
    List<Block> of(List<String> measures) {
        List<Block> blocks = new ArrayList<>();
        SweepMaps maps = new SweepMaps(result);
        for (String measure : measures) {
            List<CellResult> cells = result.cells().stream()
                    .filter(cell -> cell.measures().containsKey(measure))
                    .toList();
            if (cells.size() > 1) {
                blocks.add(CellNames.isGrid(result.plan()) ? chart(measure, cells) : points(measure, cells));
                maps.heatMap(measure).ifPresent(blocks::add);
            }
        }
        maps.parallel(measures).ifPresent(blocks::add);
        return blocks;
    }

    private Block chart(String measure, List<CellResult> cells) {
        if (over != null) {
            return lines(measure, cells, over);
        }
        if (cells.size() > MOST_BARS) {
            return new Prose("No chart of " + measure + ": it would have " + cells.size() + " bars. See the table.");
        }
        List<String> names =
                cells.stream().map(cell -> CellNames.text(cell.cell(), axes)).toList();
        List<Point> points = new ArrayList<>();
        for (CellResult cell : cells) {
            Estimate estimate = estimate(cell, measure);
            points.add(new Point(estimate.mean(), points.size(), estimate.low(), estimate.high()));
        }
        return Chart.of(
                measure,
                ChartAxis.linear("", ""),
                ChartAxis.categories("", names),
                List.of(new Series(measure, Form.BARS, points)));
    }

    private Block lines(String measure, List<CellResult> cells, NumericAxis axis) {
        List<Axis> others = new ArrayList<>(
                axes.stream().filter(one -> !one.path().equals(axis.path())).toList());
        int lines = others.stream().mapToInt(one -> one.values().size()).reduce(1, Math::multiplyExact);
        if (lines <= MOST_TOGETHER || others.size() == 1) {
            return lines > MOST_LINES
                    ? new Prose("No chart of " + measure + ": it would have " + lines + " lines. See the table.")
                    : lines(measure, cells, axis, others).chart("");
        }
        Axis lineAxis = others.stream()
                .filter(one -> one.values().size() <= MOST_TOGETHER)
                .max(Comparator.comparingInt(one -> one.values().size()))
                .orElse(others.get(0));
        others.remove(lineAxis);
        Map<String, List<CellResult>> panels = new LinkedHashMap<>();
        cells.forEach(cell -> panels.computeIfAbsent(CellNames.text(cell.cell(), others), name -> new ArrayList<>())
                .add(cell));
        if (panels.size() > MOST_LINES || lineAxis.values().size() > MOST_LINES) {
            return new Prose("No chart of " + measure + ": it would have " + lines + " lines. See the table.");
        }
        List<Chart> charts = new ArrayList<>();
        panels.forEach((name, within) ->
                charts.add(lines(measure, within, axis, List.of(lineAxis)).titled(name)));
        return new Multiples(measure + " over " + axis.path(), charts);
    }

    /** Lines that differ in these parameters. */
    private static AxisLines lines(String measure, List<CellResult> cells, NumericAxis axis, List<Axis> others) {
        AxisLines lines = new AxisLines(measure, axis);
        for (CellResult cell : cells) {
            String value = cell.cell().parameters().getOrDefault(axis.path(), "");
            lines.add(CellNames.text(cell.cell(), others), value, estimate(cell, measure));
        }
        return lines;
    }

    /** A small chart for each parameter of numbers, with a point for each cell. */
    private Block points(String measure, List<CellResult> cells) {
        List<Chart> charts = new ArrayList<>();
        for (Axis axis : axes) {
            NumericAxis.of(axis).ifPresent(numbers -> {
                List<Point> points = cells.stream()
                        .map(cell -> Point.of(
                                numbers.number(cell.cell().parameters().getOrDefault(axis.path(), "")),
                                estimate(cell, measure).mean()))
                        .toList();
                charts.add(Chart.of(
                        axis.path(),
                        ChartAxis.linear(axis.path(), numbers.unit()),
                        ChartAxis.linear(measure, ""),
                        List.of(new Series(measure, Form.POINTS, points))));
            });
        }
        return new Multiples(measure + " over each parameter", charts);
    }

    private static Estimate estimate(CellResult cell, String measure) {
        Estimate estimate = cell.measures().get(measure);
        if (estimate == null) {
            throw new IllegalStateException(cell.cell().text() + " has no measure=" + measure);
        }
        return estimate;
    }
}
