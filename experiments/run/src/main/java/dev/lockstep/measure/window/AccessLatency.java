package dev.lockstep.measure.window;

import dev.lockstep.measure.latency.Access;
import dev.lockstep.measure.latency.CensoredLatency;
import dev.lockstep.measure.latency.LatencyPercentile;
import dev.lockstep.measure.latency.LatencyStatistic;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.protocol.Measure;
import java.util.List;
import java.util.Map;

/** Reports the latency of the reads and of the writes in the measurement window, and the selected percentiles. It records nothing itself. */
@Internal
public final class AccessLatency implements Measure {
    private final WindowMeasure window;
    private final List<LatencyPercentile> selected;

    public AccessLatency(WindowMeasure window, List<LatencyPercentile> selected) {
        this.selected = List.copyOf(selected);
        this.window = window;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of();
    }

    @Override
    public boolean isDeferrable() {
        return true;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {}

    @Override
    public void report(long endNanos, Report report) {
        Map<Access, CensoredLatency> latencies = window.latencyByAccess(endNanos);
        for (LatencyPercentile percentile : selected) {
            percentile.valueIn(latencies).ifPresent(value -> report.put(percentile.name(), value));
        }
        latencies.forEach((access, latency) -> {
            for (LatencyStatistic statistic : LatencyStatistic.values()) {
                boolean isLowerBound = latency.lowerBounds().contains(statistic.metric());
                report.putIf(
                        latency.summary().count() > 0,
                        access.metric(statistic),
                        LowerBound.when(isLowerBound, statistic.of(latency.summary())));
            }
        });
    }
}
