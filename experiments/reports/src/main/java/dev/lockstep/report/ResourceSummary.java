package dev.lockstep.report;

import com.google.common.base.Strings;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.metric.HeapProbing;
import dev.lockstep.page.Block;
import dev.lockstep.page.Headlines;
import dev.lockstep.page.Headlines.Item;
import dev.lockstep.realtime.ResourceFigure;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.ResourceValues;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What a report on real threads or processes opens with: the main resources, and their charts. */
final class ResourceSummary {
    private static final int DIGITS = 3;

    private final RealResult real;
    private final Map<String, Double> values;

    ResourceSummary(RealResult real) {
        this.real = real;
        this.values = ResourceValues.of(real);
    }

    void addTo(Report report) {
        if (real.resources() == null) {
            return;
        }
        List<Item> items = List.of(
                cost("CPU per op", ResourceValues.REPLICAS_CPU, ResourceValues.CPU, " us"),
                cost("allocation per op", ResourceValues.REPLICAS_ALLOCATED, ResourceValues.ALLOCATED, " B"),
                item("live heap", ResourceValues.LIVE_HEAP, " MiB", "peak, " + scope()),
                new LeakText(real).headline(),
                pauses(),
                item("threads", ResourceValues.THREADS, "", "peak, " + scope()));
        report.gap()
                .textOnly(lines(items))
                .highlights(() -> List.of(new Headlines(items)))
                .highlights(this::charts);
    }

    private static List<String> lines(List<Item> items) {
        int labels =
                items.stream().mapToInt(item -> item.label().length()).max().orElse(0);
        int values =
                items.stream().mapToInt(item -> item.value().length()).max().orElse(0);
        return items.stream()
                .map(item -> Strings.padEnd(item.label(), labels + 2, ' ')
                        + Strings.padEnd(item.value(), values + 2, ' ')
                        + item.note())
                .toList();
    }

    private String scope() {
        return real.ranOnProcesses() ? "all servers" : "whole JVM";
    }

    /** Virtual threads have only the total. */
    private Item cost(String label, String ofReplicas, String total, String unit) {
        return real.ranOnProcesses() || !values.containsKey(ofReplicas)
                ? item(label, total, unit, scope())
                : item(label, ofReplicas, unit, "all replicas; " + text(total, unit) + " in total");
    }

    private Item pauses() {
        Double count = values.get(ResourceValues.PAUSES);
        String note = count == null || !values.containsKey(ResourceValues.LONGEST_PAUSE)
                ? "in total"
                : count == 0
                        ? "none"
                        : "in " + ReportNumbers.counted(count.longValue(), "pause") + "; longest "
                                + text(ResourceValues.LONGEST_PAUSE, " ms");
        boolean isProbed = HeapProbing.distorts(ResourceValues.PAUSED, real.asRunResult());
        return item(
                "GC pauses", ResourceValues.PAUSED, " ms", note + (isProbed ? "; distorted by the leak check" : ""));
    }

    private Item item(String label, String name, String unit, String note) {
        return new Item(label, text(name, unit), values.containsKey(name) ? note : "not measured");
    }

    private String text(String name, String unit) {
        Double value = values.get(name);
        if (value == null) {
            return ReportNumbers.NONE;
        }
        return (value >= 100 ? ReportNumbers.integer(Math.round(value)) : NumberFormats.significant(value, DIGITS))
                + unit;
    }

    private List<Block> charts() {
        TimeCharts time = new TimeCharts(real.asRunResult(), "time");
        return Report.inGrid(Stream.of(
                        time.resource(
                                "CPU per operation",
                                "CPU, all replicas",
                                List.of(ResourceFigure.OPERATION_REPLICAS_CPU),
                                real),
                        time.resource(
                                "Allocation per operation",
                                "allocation, " + scope(),
                                List.of(ResourceFigure.OPERATION_ALLOCATED),
                                real),
                        time.resource(
                                "Heap",
                                "heap",
                                List.of(
                                        ResourceFigure.LIVE_HEAP,
                                        ResourceFigure.RETAINED_HEAP,
                                        ResourceFigure.HEAP_USED),
                                real),
                        time.resource("GC pauses", "paused", List.of(ResourceFigure.PAUSED), real),
                        time.resource("Threads", "threads", List.of(ResourceFigure.THREADS), real))
                .flatMap(Optional::stream)
                .toList());
    }
}
