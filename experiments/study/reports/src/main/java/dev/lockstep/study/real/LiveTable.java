package dev.lockstep.study.real;

import dev.lockstep.measure.LatencySummary;
import dev.lockstep.node.Internal;
import dev.lockstep.realtime.ResourceFigure;
import dev.lockstep.realtime.ResourceSample;
import dev.lockstep.report.Sparkline;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** A live view of the last seconds of a run on real threads that fits an 80 by 24 terminal. */
@Internal
public final class LiveTable {

    private static final int SECONDS = 30;
    private static final List<ResourceFigure> SHOWN = List.of(
            ResourceFigure.OPERATIONS,
            ResourceFigure.OPERATION_CPU,
            ResourceFigure.PROCESS_CPU,
            ResourceFigure.REPLICAS_CPU,
            ResourceFigure.COMPILER_CPU,
            ResourceFigure.OTHERS_CPU,
            ResourceFigure.HEAP_USED,
            ResourceFigure.RESIDENT,
            ResourceFigure.ALLOCATED,
            ResourceFigure.PAUSED,
            ResourceFigure.BLOCKED,
            ResourceFigure.SWITCHES,
            ResourceFigure.SOCKETS,
            ResourceFigure.RECEIVED,
            ResourceFigure.CONNECTIONS,
            ResourceFigure.DISK_READ,
            ResourceFigure.FSYNCS,
            ResourceFigure.THREADS);

    private final Deque<Second> seconds = new ArrayDeque<>();

    private record Second(ResourceSample sample, LatencySummary latency) {}

    /**
     * Adds a one-second sample, and returns a line for each available metric with its current value and a sparkline.
     */
    public List<String> with(ResourceSample sample, LatencySummary latency) {
        seconds.add(new Second(sample, latency));
        if (seconds.size() > SECONDS) {
            seconds.remove();
        }
        List<String> lines = new ArrayList<>();
        add(lines, "latency p50", "ms", second -> known(second.latency, LatencySummary::p50Millis));
        add(lines, "latency p99", "ms", second -> known(second.latency, LatencySummary::p99Millis));
        for (ResourceFigure metric : SHOWN) {
            add(
                    lines,
                    metric.label(),
                    metric.unit().text(),
                    second -> second.sample.figures().get(metric));
        }
        return lines;
    }

    private void add(List<String> lines, String label, String unit, Function<Second, @Nullable Double> metric) {
        List<@Nullable Double> values = new ArrayList<>();
        seconds.forEach(second -> values.add(metric.apply(second)));
        if (values.stream().anyMatch(Objects::nonNull)) {
            lines.add(String.format(
                    Locale.ROOT,
                    " %-24s %12s %-6s %s",
                    label,
                    RealMetrics.text(values.getLast()),
                    unit,
                    Sparkline.of(values)));
        }
    }

    /** Returns a latency statistic, or null if no operation succeeded. */
    private static @Nullable Double known(LatencySummary latency, ToDoubleFunction<LatencySummary> metric) {
        return latency.count() == 0 ? null : metric.applyAsDouble(latency);
    }
}
