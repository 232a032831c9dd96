package dev.lockstep.report;

import com.google.common.collect.Lists;
import dev.lockstep.page.Block;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.Prose;
import dev.lockstep.page.Series;
import dev.lockstep.saturation.CellCapacity;
import dev.lockstep.saturation.Saturation;
import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.CellResult;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.RunFigures;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;

/** Charts of the capacities in a grid. */
final class CapacityCharts {

    private static final String CAPACITY = "capacity (op/s)";
    private static final int MAX_LINES = 6;
    private static final int MAX_PANELS = 12;

    private final SweepPlan plan;
    private final List<CellCapacity> found;
    private final int omitted;

    CapacityCharts(SweepPlan plan, List<CellCapacity> cells) {
        this.plan = plan;
        this.found = cells.stream().filter(CellCapacity::sustainsLoad).toList();
        this.omitted = cells.size() - found.size();
    }

    /** Returns the capacity by parameter, drawn like a metric of a sweep. */
    List<Block> capacity() {
        if (found.isEmpty()) {
            return List.of();
        }
        List<CellResult> cells = found.stream()
                .map(cell -> new CellResult(cell.cell(), plan.seeds().count(), 0, Map.of(CAPACITY, range(cell))))
                .toList();
        SweepResult sweep = new SweepResult(plan, plan.runs(), cells, 0, List.of(), "", 0);
        return List.of(
                new SweepCharts(sweep, new MetricLabels(sweep.metrics())).chart(CAPACITY, cells),
                new Prose("Each value is the load that passes, and its interval ends at the load that fails."
                        + (omitted == 0
                                ? ""
                                : " The charts omit " + ReportNumbers.counted(omitted, "cell")
                                        + " in which no load passes or a check failed.")));
    }

    /** Returns the passing rate, with an interval from there to the failing rate. Without that, it is a lower bound. */
    private static Estimate range(CellCapacity cell) {
        Saturation search = Objects.requireNonNull(cell.saturation());
        double passing = search.sustainedRate().orElseThrow();
        OptionalDouble failing = search.failingRate();
        return new Estimate(search.seeds().size(), passing, null, failing.orElse(passing) - passing, passing, null)
                .marked(failing.isEmpty() ? Estimate.Bound.LOWER : null, null);
    }

    /** Returns latency against load, with a line for each cell. Too many lines are split into panels. */
    List<Block> latency() {
        List<Axis> axes = plan.varying();
        List<Axis> ofLines = CellNames.isGrid(plan) ? SweepCharts.ofLines(axes) : axes;
        List<Axis> ofPanels =
                axes.stream().filter(axis -> !ofLines.contains(axis)).toList();
        Map<String, List<List<Series>>> panels = new LinkedHashMap<>();
        for (CellCapacity cell : found) {
            if (!cell.curve().isEmpty()) {
                SaturationReport report = new SaturationReport(Objects.requireNonNull(cell.saturation()));
                panels.computeIfAbsent(CellNames.text(cell.cell(), ofPanels), name -> new ArrayList<>())
                        .add(report.series(CellNames.inChart(cell.cell(), ofLines), RunFigures.STEADY_P99, 1));
            }
        }
        List<Chart> charts = new ArrayList<>();
        panels.forEach(
                (name, lines) -> Lists.partition(lines, MAX_LINES).forEach(part -> charts.add(panel(name, part))));
        return charts.size() > MAX_PANELS
                ? List.of(new Prose(
                        "No chart of latency: it would have " + charts.size() + " panels. See the load curves."))
                : Report.inGrid(charts);
    }

    private static Chart panel(String name, List<List<Series>> lines) {
        return Chart.of(
                "p99 latency by load" + (name.isEmpty() ? "" : ", " + name),
                ChartAxis.logarithmic("offered load", "operations/s"),
                ChartAxis.logarithmic("steady p99 latency", "ms"),
                lines.stream().flatMap(List::stream).toList());
    }
}
