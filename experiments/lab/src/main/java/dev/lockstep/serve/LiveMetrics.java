package dev.lockstep.serve;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MILLI;
import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.host.Observer;
import dev.lockstep.measure.LatencySummary;
import dev.lockstep.measure.PendingOperations;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.WindowResult;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** Measures client throughput and latency per interval. Confined to the thread that executes the run. */
final class LiveMetrics implements Observer {

    private final PendingOperations pending = new PendingOperations();
    private final Histogram latencies = new Histogram(3);
    private long unsuccessful;
    private long sinceNanos;

    /**
     * The client metrics for one interval of virtual time.
     *
     * @param untilSeconds the end of the interval
     * @param operationsPerSecond the rate of successful operations
     * @param p50Millis the median latency, or null if no operation succeeded
     * @param p99Millis the 99th percentile latency, or null if no operation succeeded
     * @param unsuccessful the number of operations that failed or were abandoned
     * @param lowerBounds the metrics of a finished run whose true value is higher
     */
    record Interval(
            double untilSeconds,
            double operationsPerSecond,
            @Nullable Double p50Millis,
            @Nullable Double p99Millis,
            long unsuccessful,
            List<String> lowerBounds) {}

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(ClientEvent.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof ClientEvent.Invoked invoked) {
            pending.add(invoked.operationId(), timeNanos);
        } else if (event instanceof ClientEvent ended) {
            long start = pending.remove(ended.operationId());
            if (ended instanceof ClientEvent.Succeeded && start != PendingOperations.ABSENT) {
                latencies.recordValue(timeNanos - start);
            } else {
                unsuccessful++;
            }
        }
    }

    /** Summarizes the measurement window of a finished run as a single interval. */
    static Interval total(RunResult result) {
        WindowResult window = result.window();
        LatencySummary latency =
                window == null ? result.wholeRunLatency() : window.requests().latency();
        boolean hasLatency = latency.count() > 0;
        return new Interval(
                result.virtualSeconds(),
                window == null
                        ? result.wholeRunOperationsPerSecond()
                        : window.requests().operationsPerSecond(),
                hasLatency ? latency.p50Millis() : null,
                hasLatency ? latency.p99Millis() : null,
                result.operations().failed() + result.operations().abandoned(),
                result.lowerBounds());
    }

    /** Returns the metrics since the previous call, and starts a new interval. */
    Interval next(long nowNanos) {
        long count = latencies.getTotalCount();
        Interval interval = new Interval(
                nowNanos / NANOS_PER_SECOND,
                nowNanos == sinceNanos ? 0 : count * NANOS_PER_SECOND / (nowNanos - sinceNanos),
                count == 0 ? null : latencies.getValueAtPercentile(50) / NANOS_PER_MILLI,
                count == 0 ? null : latencies.getValueAtPercentile(99) / NANOS_PER_MILLI,
                unsuccessful,
                List.of());
        latencies.reset();
        unsuccessful = 0;
        sinceNanos = nowNanos;
        return interval;
    }
}
