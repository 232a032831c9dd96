package dev.lockstep.study.real;

import dev.lockstep.metric.HeapProbing;
import dev.lockstep.page.Block;
import dev.lockstep.page.Chart;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Headlines;
import dev.lockstep.page.Headlines.Item;
import dev.lockstep.realtime.ResourceFigure;
import dev.lockstep.realtime.ResourceUse;
import dev.lockstep.report.TimeCharts;
import dev.lockstep.results.Report;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.real.ResourceValues;
import dev.lockstep.sweep.EstimateText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The main resources of a run on real threads or processes: cards with a chart each, and the totals. */
final class ResourceSummary {

    private final RealResult real;
    private final Map<String, Double> values;

    /** A card and the chart of the same quantity. */
    private record Panel(Item card, Optional<Chart> chart) {}

    ResourceSummary(RealResult real) {
        this.real = real;
        this.values = ResourceValues.of(real);
    }

    void addTo(Report report) {
        ResourceUse use = real.resources();
        if (use != null) {
            report.highlights(() -> costs(use.replicas().size()))
                    .highlights(this::collector)
                    .section("Resources")
                    .gap()
                    .add(totals());
        }
    }

    private List<Block> costs(int replicas) {
        String note = "mean over " + ReportNumbers.counted(replicas, "replica")
                + (real.ranOverTcp() ? ", without decoding and socket I/O" : "");
        boolean hasOperations = real.operations().succeeded() > 0;
        return row(
                panel(
                        "CPU per replica",
                        hasOperations ? ResourceValues.CPU_PER_REPLICA : ResourceValues.CORES_PER_REPLICA,
                        hasOperations ? ResourceFigure.OPERATION_REPLICAS_CPU : ResourceFigure.REPLICAS_CPU,
                        replicas,
                        note),
                panel(
                        "allocation per replica",
                        hasOperations
                                ? ResourceValues.ALLOCATED_PER_REPLICA
                                : ResourceValues.ALLOCATION_RATE_PER_REPLICA,
                        hasOperations ? ResourceFigure.OPERATION_REPLICAS_ALLOCATED : ResourceFigure.REPLICAS_ALLOCATED,
                        replicas,
                        note));
    }

    private List<Block> collector() {
        String note = "mean, " + scope();
        return row(
                mean("used heap", ResourceFigure.HEAP_USED, note + ", including garbage" + distortion()),
                mean("GC pauses", ResourceFigure.PAUSED, note + distortion()));
    }

    private Panel mean(String label, ResourceFigure figure, String note) {
        return panel(label, ResourceValues.name(figure), figure, 1, note);
    }

    private Panel panel(String label, String name, ResourceFigure figure, int divisor, String note) {
        return new Panel(
                new Item(label, text(name, figure.unit().text()), values.containsKey(name) ? note : "not measured"),
                new TimeCharts(real.asRunResult(), "time").resource(label, figure, divisor, real));
    }

    private static List<Block> row(Panel left, Panel right) {
        List<Block> blocks = new ArrayList<>(List.of(new Headlines(List.of(left.card, right.card))));
        blocks.addAll(Report.inGrid(
                Stream.concat(left.chart.stream(), right.chart.stream()).toList()));
        return blocks;
    }

    private Facts totals() {
        Item trend = new LeakText(real).headline();
        return new Facts(List.of(
                cost("CPU", ResourceValues.REPLICAS_CPU, ResourceValues.CPU, "us"),
                cost("allocation", ResourceValues.REPLICAS_ALLOCATED, ResourceValues.ALLOCATED, "B"),
                fact("live heap", ResourceValues.LIVE_HEAP, "MiB", "at the peak, " + scope()),
                new Fact(trend.label(), trend.value() + " " + trend.note()),
                pauses(),
                fact("thread count", ResourceValues.THREADS, "", "at the peak, " + scope())));
    }

    private String scope() {
        return real.ranOnProcesses() ? "all servers" : "whole JVM";
    }

    private String distortion() {
        return HeapProbing.distorts(ResourceValues.PAUSED, real.asRunResult()) ? "; distorted by the leak check" : "";
    }

    /** Virtual threads have only the total. */
    private Fact cost(String label, String ofReplicas, String total, String unit) {
        return real.ranOnProcesses() || !values.containsKey(ofReplicas)
                ? fact(label, total, unit, "per operation, " + scope())
                : fact(label, ofReplicas, unit, "per operation, all replicas; " + text(total, unit) + ", whole JVM");
    }

    private Fact pauses() {
        Double count = values.get(ResourceValues.PAUSES);
        String note = count == null || count == 0 || !values.containsKey(ResourceValues.LONGEST_PAUSE)
                ? "in total"
                : "in " + ReportNumbers.counted(count.longValue(), "pause") + "; longest "
                        + text(ResourceValues.LONGEST_PAUSE, "ms");
        return fact("GC pauses", ResourceValues.PAUSED, "ms", note + distortion());
    }

    private Fact fact(String label, String name, String unit, String note) {
        return new Fact(label, values.containsKey(name) ? text(name, unit) + " " + note : "not measured");
    }

    private String text(String name, String unit) {
        Double value = values.get(name);
        return value == null ? ReportNumbers.NONE : (EstimateText.of(value) + " " + unit).strip();
    }
}
