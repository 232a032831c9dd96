package dev.lockstep.report;

import dev.lockstep.page.Block;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.HeatMap;
import dev.lockstep.page.Multiples;
import dev.lockstep.page.ParallelPlot;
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
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Pictures of sweeps over several parameters at once: heat maps of two, and all of them as parallel axes. */
final class SweepMaps {

    private static final int MOST_PANELS = 12;
    /** More names on an axis are better shown as numbers. */
    private static final int MOST_NAMES = 10;

    private static final int MOST_LINES = 2_000;
    /** Fewer parameters are seen at a glance in the other charts. */
    private static final int FEWEST_PARALLEL = 3;

    private final SweepResult result;
    private final List<Axis> axes;

    SweepMaps(SweepResult result) {
        this.result = result;
        this.axes = result.plan().varying();
    }

    /** A measure over the two parameters with most values; one map for each combination of the others. */
    Optional<Block> heatMap(String measure) {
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
        if (panels.size() > MOST_PANELS) {
            return Optional.empty();
        }
        String title = measure + " over " + x.path() + " and " + y.path();
        List<HeatMap> maps = new ArrayList<>();
        panels.forEach((name, cells) -> maps.add(map(name.isEmpty() ? title : name, measure, x, y, cells)));
        return Optional.of(maps.size() == 1 ? maps.get(0) : new Multiples(title, maps));
    }

    private static HeatMap map(String title, String measure, Axis x, Axis y, List<CellResult> cells) {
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
                title, ChartAxis.categories(x.path(), columns), ChartAxis.categories(y.path(), rows), measure, values);
    }

    private static String text(Map<String, String> parameters, Axis axis) {
        return parameters.getOrDefault(axis.path(), "");
    }

    /** A line for each cell across its parameters and the figures that all cells have; nothing for few parameters. */
    Optional<Block> parallel(List<String> measures) {
        List<String> shared = measures.stream()
                .filter(measure ->
                        result.cells().stream().allMatch(cell -> cell.measures().containsKey(measure)))
                .toList();
        if (axes.size() < FEWEST_PARALLEL || shared.isEmpty() || result.cells().size() > MOST_LINES) {
            return Optional.empty();
        }
        List<ChartAxis> all = new ArrayList<>();
        axes.forEach(axis -> all.add(axis(axis)));
        shared.forEach(measure -> all.add(ChartAxis.linear(measure, "")));
        List<List<Double>> lines = new ArrayList<>();
        for (CellResult cell : result.cells()) {
            List<Double> line = new ArrayList<>();
            for (int axis = 0; axis < axes.size(); axis++) {
                line.add(place(axes.get(axis), all.get(axis), text(cell.cell().parameters(), axes.get(axis))));
            }
            for (String measure : shared) {
                Estimate estimate = cell.measures().get(measure);
                line.add(estimate == null ? 0 : estimate.mean());
            }
            lines.add(line);
        }
        return Optional.of(new ParallelPlot(
                "All parameters and measures, coloured by " + shared.get(shared.size() - 1), all, lines));
    }

    private static ChartAxis axis(Axis axis) {
        Optional<NumericAxis> numbers = NumericAxis.of(axis);
        if (numbers.isEmpty() || axis.values().size() <= MOST_NAMES) {
            return ChartAxis.categories(axis.path(), sorted(axis));
        }
        return ChartAxis.linear(axis.path(), numbers.get().unit());
    }

    private static double place(Axis axis, ChartAxis shown, String value) {
        return shown.hasCategories()
                ? shown.categories().indexOf(value)
                : NumericAxis.of(axis).orElseThrow().number(value);
    }

    /** The values from the smallest to the largest, or as they were given. */
    private static List<String> sorted(Axis axis) {
        return NumericAxis.of(axis).map(NumericAxis::values).orElse(axis.values());
    }
}
