package dev.lockstep.report;

import com.google.common.collect.Lists;
import dev.lockstep.page.Block;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.Prose;
import dev.lockstep.page.Series;
import dev.lockstep.saturation.CellCapacity;
import dev.lockstep.saturation.LoadPoint;
import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.CellResult;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.NumericAxis;
import dev.lockstep.sweep.RunFigures;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Charts of the capacities in a grid. A cell without a capacity has no point, because a bound would look like a value. */
final class CapacityCharts {

    private static final String CAPACITY = "capacity (op/s)";
    private static final int MAX_LINES = 6;
    private static final int MAX_PANELS = 12;

    private final SweepPlan plan;
    private final List<CellCapacity> found;

    CapacityCharts(SweepPlan plan, List<CellCapacity> cells) {
        this.plan = plan;
        this.found = cells.stream().filter(cell -> cell.rate() != null).toList();
    }

    /** Returns the capacity by parameter, drawn like a metric of a sweep. */
    List<Block> capacity() {
        if (found.isEmpty()) {
            return List.of();
        }
        List<CellResult> cells = found.stream()
                .map(cell -> new CellResult(
                        cell.cell(), plan.seeds().count(), 0, Map.of(CAPACITY, Objects.requireNonNull(cell.rate()))))
                .toList();
        SweepResult sweep = new SweepResult(plan, plan.runs(), cells, 0, List.of(), "", 0);
        Block chart = new SweepCharts(sweep, new MetricLabels(sweep.metrics())).chart(CAPACITY, cells);
        int omitted = plan.cells().size() - found.size();
        return omitted == 0
                ? List.of(chart)
                : List.of(
                        chart,
                        new Prose("The charts omit " + ReportNumbers.counted(omitted, "cell")
                                + " whose capacity was not found. See the table."));
    }

    /** Returns latency against load, with a line for each value of one parameter and a panel for each combination of the others. */
    List<Block> latency() {
        List<Axis> axes = plan.varying();
        Optional<String> numeric = NumericAxis.among(axes).map(NumericAxis::path);
        List<Axis> ofLines = axes.stream()
                .filter(axis -> !CellNames.isGrid(plan)
                        || numeric.map(axis.path()::equals).orElse(true))
                .toList();
        List<Axis> ofPanels =
                axes.stream().filter(axis -> !ofLines.contains(axis)).toList();
        Map<String, List<Series>> panels = new LinkedHashMap<>();
        for (CellCapacity cell : found) {
            SaturationReport report = new SaturationReport(Objects.requireNonNull(cell.saturation()));
            panels.computeIfAbsent(CellNames.text(cell.cell(), ofPanels), name -> new ArrayList<>())
                    .add(report.series(CellNames.text(cell.cell(), ofLines), RunFigures.STEADY_P99, 1));
        }
        List<Chart> charts = new ArrayList<>();
        panels.forEach(
                (name, lines) -> Lists.partition(lines, MAX_LINES).forEach(part -> charts.add(panel(name, part))));
        if (charts.size() > MAX_PANELS) {
            return List.of(
                    new Prose("No chart of latency: it would have " + charts.size() + " panels. See the load curves."));
        }
        List<Block> blocks = new ArrayList<>(Report.inGrid(charts));
        blocks.addAll(latencyMarks());
        return blocks;
    }

    private static Chart panel(String name, List<Series> lines) {
        return Chart.of(
                "p99 latency by load" + (name.isEmpty() ? "" : ", " + name),
                ChartAxis.logarithmic("offered load", "operations/s"),
                ChartAxis.logarithmic("steady p99 latency", "ms"),
                lines);
    }

    private List<Block> latencyMarks() {
        ChartMarks marks = new ChartMarks();
        for (CellCapacity cell : found) {
            for (LoadPoint point : cell.curve()) {
                Estimate latency = point.measures().get(RunFigures.STEADY_P99);
                if (latency != null) {
                    marks.add(
                            "p99 latency",
                            CellNames.text(cell.cell(), plan.varying()) + " at " + SaturationReport.rate(point.rate())
                                    + " op/s",
                            latency);
                }
            }
        }
        return marks.notes();
    }
}
