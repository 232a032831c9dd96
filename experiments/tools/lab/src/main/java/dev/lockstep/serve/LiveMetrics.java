package dev.lockstep.serve;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MILLI;
import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.host.Observer;
import dev.lockstep.measure.window.PendingOperations;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** Measures client throughput and latency per interval. Confined to the thread that executes the run. */
final class LiveMetrics implements Observer {

    private static final long MIN_LENGTH_NANOS = 1_000_000_000L;
    private static final int INTERVALS_IN_PAST = 20;

    /** Twice the number of times that a run reports its progress. */
    private static final int MAX_REPORTS = 400;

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
     */
    record Interval(
            double untilSeconds,
            double operationsPerSecond,
            @Nullable Double p50Millis,
            @Nullable Double p99Millis,
            long unsuccessful) {}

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

    /**
     * Returns whether the current interval should end. Intervals grow with the time that has passed, so that a very long run has a chart from
     * its first seconds.
     */
    boolean isDue(long nowNanos) {
        return nowNanos - sinceNanos >= lengthNanos(nowNanos);
    }

    /** Returns whether the current interval is too short to have a rate, as the rest before a stop or the end of a slice can be. */
    boolean isTooShort(long nowNanos, long endNanos) {
        return nowNanos - sinceNanos < Math.min(lengthNanos(nowNanos) / 2, endNanos / MAX_REPORTS);
    }

    private static long lengthNanos(long nowNanos) {
        return Math.max(MIN_LENGTH_NANOS, nowNanos / INTERVALS_IN_PAST);
    }

    /** Returns the metrics since the previous call, and starts a new interval. */
    Interval next(long nowNanos) {
        long count = latencies.getTotalCount();
        Interval interval = new Interval(
                nowNanos / NANOS_PER_SECOND,
                nowNanos == sinceNanos ? 0 : count * NANOS_PER_SECOND / (nowNanos - sinceNanos),
                count == 0 ? null : latencies.getValueAtPercentile(50) / NANOS_PER_MILLI,
                count == 0 ? null : latencies.getValueAtPercentile(99) / NANOS_PER_MILLI,
                unsuccessful);
        latencies.reset();
        unsuccessful = 0;
        sinceNanos = nowNanos;
        return interval;
    }
}
