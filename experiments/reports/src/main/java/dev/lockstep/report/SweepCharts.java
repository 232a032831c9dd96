package dev.lockstep.report;

import dev.lockstep.page.Block;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.Form;
import dev.lockstep.page.HeatMap;
import dev.lockstep.page.Multiples;
import dev.lockstep.page.ParallelPlot;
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
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Charts of a sweep's metrics. If there is a numeric axis, they are lines with confidence bands, split into small
 * multiples when one chart would have too many lines. Designs other than grids get a scatter plot per parameter.
 */
final class SweepCharts {

    private static final int MAX_PANELS = 12;

    /** An axis with more values uses a numeric scale instead of categories. */
    private static final int MAX_CATEGORIES = 10;

    private static final int MAX_PARALLEL_LINES = 2_000;

    /** With fewer parameters, a parallel coordinates plot adds nothing to the other charts. */
    private static final int MIN_PARALLEL_AXES = 3;

    /** A chart with more lines is unreadable. */
    private static final int MAX_LINES = 12;

    /** More lines are split into several charts, if another parameter can separate them. */
    private static final int MAX_LINES_PER_PANEL = 6;

    /** A chart with more bars is unreadable. */
    private static final int MAX_BARS = 40;

    /** Means that differ only by noise spread over about two half-widths, which is then a quarter of the colour scale. */
    private static final int HALF_WIDTHS_PER_SCALE = 8;

    private final SweepResult result;
    private final MetricLabels labels;
    private final List<Axis> axes;
    private final @Nullable NumericAxis over;

    SweepCharts(SweepResult result, MetricLabels labels) {
        this.labels = labels;
        this.result = result;
        this.axes = result.plan().varying();
        this.over = NumericAxis.among(axes).orElse(null);
    }

    /** Returns charts for each metric that has a value in some cell, and one that combines all metrics. */
    List<Block> of(List<String> measures) {
        if (axes.isEmpty()) {
            return List.of();
        }
        List<Block> blocks = new ArrayList<>();
        List<Block> maps = new ArrayList<>();
        ChartMarks marks = new ChartMarks();
        for (String measure : measures) {
            List<CellResult> cells = result.cells().stream()
                    .filter(cell -> cell.measures().containsKey(measure))
                    .toList();
            if (!cells.isEmpty()) {
                blocks.add(chart(measure, cells));
                heatMap(measure).ifPresent(maps::add);
                cells.forEach(cell ->
                        marks.add(labels.title(measure), CellNames.text(cell.cell(), axes), estimate(cell, measure)));
            } else {
                blocks.add(new Prose("No chart of " + labels.title(measure) + ": no cell has a value."));
            }
        }
        List<Block> all = new ArrayList<>(Report.inGrid(blocks));
        all.addAll(marks.notes());
        all.addAll(Report.inGrid(maps));
        parallel(measures).ifPresent(all::add);
        return all;
    }

    /** Returns the main chart of a metric, over cells that all have a value. */
    Block chart(String measure, List<CellResult> cells) {
        if (!CellNames.isGrid(result.plan())) {
            return points(measure, cells);
        }
        if (over != null) {
            return lines(measure, cells, over);
        }
        if (cells.size() > MAX_BARS) {
            return new Prose("No chart of " + labels.title(measure) + ": it would have " + cells.size()
                    + " bars. See the table.");
        }
        List<String> names = cells.stream()
                .map(cell -> ChartMarks.label(CellNames.text(cell.cell(), axes), estimate(cell, measure)))
                .toList();
        List<Point> points = new ArrayList<>();
        for (CellResult cell : cells) {
            Estimate estimate = estimate(cell, measure);
            points.add(new Point(estimate.mean(), points.size(), estimate.low(), estimate.high()));
        }
        return Chart.of(
                labels.title(measure),
                labels.axis(measure),
                ChartAxis.categories("", names),
                List.of(new Series(labels.of(measure).text(), Form.BARS, points)));
    }

    private Block lines(String measure, List<CellResult> cells, NumericAxis axis) {
        List<Axis> others = new ArrayList<>(
                axes.stream().filter(one -> !one.path().equals(axis.path())).toList());
        int lines = others.stream().mapToInt(one -> one.values().size()).reduce(1, Math::multiplyExact);
        if (lines <= MAX_LINES_PER_PANEL || others.size() == 1) {
            return lines > MAX_LINES
                    ? new Prose("No chart of " + labels.title(measure) + ": it would have " + lines
                            + " lines. See the table.")
                    : lines(measure, cells, axis, others).chart("");
        }
        Axis lineAxis = others.stream()
                .filter(one -> one.values().size() <= MAX_LINES_PER_PANEL)
                .max(Comparator.comparingInt(one -> one.values().size()))
                .orElse(others.get(0));
        others.remove(lineAxis);
        Map<String, List<CellResult>> panels = new LinkedHashMap<>();
        cells.forEach(cell -> panels.computeIfAbsent(CellNames.text(cell.cell(), others), name -> new ArrayList<>())
                .add(cell));
        if (panels.size() > MAX_LINES || lineAxis.values().size() > MAX_LINES) {
            return new Prose(
                    "No chart of " + labels.title(measure) + ": it would have " + lines + " lines. See the table.");
        }
        List<Chart> charts = new ArrayList<>();
        panels.forEach((name, within) ->
                charts.add(lines(measure, within, axis, List.of(lineAxis)).titled(name)));
        return new Multiples(labels.title(measure) + " by " + axis.path(), charts);
    }

    /** Returns one line for each combination of the {@code others} parameters. */
    private AxisLines lines(String measure, List<CellResult> cells, NumericAxis axis, List<Axis> others) {
        AxisLines lines = new AxisLines(labels.of(measure), axis);
        for (CellResult cell : cells) {
            String value = cell.cell().parameters().getOrDefault(axis.path(), "");
            lines.add(CellNames.text(cell.cell(), others), value, estimate(cell, measure));
        }
        return lines;
    }

    /** Returns a scatter plot for each numeric parameter, with a point per cell. */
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
                        labels.axis(measure),
                        List.of(new Series(labels.of(measure).text(), Form.POINTS, points))));
            });
        }
        return new Multiples(labels.title(measure) + " by each parameter", charts);
    }

    private static Estimate estimate(CellResult cell, String measure) {
        Estimate estimate = cell.measures().get(measure);
        if (estimate == null) {
            throw new IllegalStateException(cell.cell().text() + " has no measure=" + measure);
        }
        return estimate;
    }

    /**
     * Returns a heat map of a metric over the two parameters with the most values, for each combination of the others.
     */
    private Optional<Block> heatMap(String measure) {
        if (axes.size() < 2 || !CellNames.isGrid(result.plan())) {
            return Optional.empty();
        }
        List<Axis> others = new ArrayList<>(axes);
        others.sort(Comparator.comparingInt((Axis axis) -> axis.values().size()).reversed());
        Axis x = others.remove(0);
        Axis y = others.remove(0);
        Map<String, List<CellResult>> panels = new LinkedHashMap<>();
        result.cells()
                .forEach(cell -> panels.computeIfAbsent(CellNames.text(cell.cell(), others), name -> new ArrayList<>())
                        .add(cell));
        if (panels.size() > MAX_PANELS) {
            return Optional.empty();
        }
        String title = labels.title(measure) + " by " + x.path() + " and " + y.path();
        List<HeatMap> maps = new ArrayList<>();
        panels.forEach((name, cells) -> maps.add(map(name.isEmpty() ? title : name, measure, x, y, cells)));
        return Optional.of(maps.size() == 1 ? maps.get(0) : new Multiples(title, maps));
    }

    private HeatMap map(String title, String measure, Axis x, Axis y, List<CellResult> cells) {
        List<String> columns = sorted(x);
        List<String> rows = sorted(y);
        Map<List<String>, Double> means = new HashMap<>();
        for (CellResult cell : cells) {
            Estimate estimate = cell.measures().get(measure);
            if (estimate != null) {
                Map<String, String> parameters = cell.cell().parameters();
                means.put(List.of(text(parameters, x), text(parameters, y)), estimate.mean());
            }
        }
        List<List<@Nullable Double>> values = new ArrayList<>();
        for (String row : rows) {
            List<@Nullable Double> line = new ArrayList<>();
            columns.forEach(column -> line.add(means.get(List.of(column, row))));
            values.add(line);
        }
        return new HeatMap(
                title,
                ChartAxis.categories(x.path(), columns),
                ChartAxis.categories(y.path(), rows),
                labels.title(measure),
                values,
                colorSpan(measure));
    }

    /** Returns the smallest range for the colours of a metric. Unreliable intervals count too, since they show noise. */
    private double colorSpan(String measure) {
        double[] halfWidths = result.cells().stream()
                .filter(cell -> cell.measures().containsKey(measure))
                .mapToDouble(cell ->
                        Objects.requireNonNullElse(estimate(cell, measure).halfWidth(), 0.0))
                .filter(Double::isFinite)
                .sorted()
                .toArray();
        return halfWidths.length == 0 ? 0 : HALF_WIDTHS_PER_SCALE * halfWidths[halfWidths.length / 2];
    }

    private static String text(Map<String, String> parameters, Axis axis) {
        return parameters.getOrDefault(axis.path(), "");
    }

    /**
     * Returns a parallel coordinates plot of the parameters and the metrics that all cells have; empty if there are few
     * parameters.
     */
    private Optional<Block> parallel(List<String> measures) {
        List<String> shared = measures.stream()
                .filter(measure ->
                        result.cells().stream().allMatch(cell -> cell.measures().containsKey(measure)))
                .toList();
        if (axes.size() < MIN_PARALLEL_AXES
                || shared.isEmpty()
                || result.cells().size() > MAX_PARALLEL_LINES) {
            return Optional.empty();
        }
        List<ChartAxis> all = new ArrayList<>();
        axes.forEach(axis -> all.add(axis(axis)));
        shared.forEach(measure -> all.add(labels.axis(measure)));
        List<List<Double>> lines = new ArrayList<>();
        for (CellResult cell : result.cells()) {
            List<Double> line = new ArrayList<>();
            for (int axis = 0; axis < axes.size(); axis++) {
                line.add(coordinate(
                        axes.get(axis), all.get(axis), text(cell.cell().parameters(), axes.get(axis))));
            }
            for (String measure : shared) {
                Estimate estimate = cell.measures().get(measure);
                line.add(estimate == null ? 0 : estimate.mean());
            }
            lines.add(line);
        }
        String colored = shared.get(shared.size() - 1);
        return Optional.of(new ParallelPlot(
                "All parameters and metrics, coloured by " + labels.title(colored), all, lines, colorSpan(colored)));
    }

    private static ChartAxis axis(Axis axis) {
        Optional<NumericAxis> numbers = NumericAxis.of(axis);
        if (numbers.isEmpty() || axis.values().size() <= MAX_CATEGORIES) {
            return ChartAxis.categories(axis.path(), sorted(axis));
        }
        return ChartAxis.linear(axis.path(), numbers.get().unit());
    }

    private static double coordinate(Axis axis, ChartAxis shown, String value) {
        return shown.hasCategories()
                ? shown.categories().indexOf(value)
                : NumericAxis.of(axis).orElseThrow().number(value);
    }

    /** Returns numeric values in ascending order, and others in their original order. */
    private static List<String> sorted(Axis axis) {
        return NumericAxis.of(axis).map(NumericAxis::values).orElse(axis.values());
    }
}
