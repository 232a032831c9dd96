package dev.lockstep.scorecard;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MILLI;
import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import com.google.common.primitives.Longs;
import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import org.HdrHistogram.Histogram;
import org.apache.commons.math3.stat.regression.SimpleRegression;

/** Records the operations that succeed within a time window. */
final class CompletionWindow implements Observer {

    private final long fromNanos;
    private final long untilNanos;
    private final Histogram latencyNanos = new Histogram(3);
    private final LongSummaryStatistics completedNanos = new LongSummaryStatistics();
    private final SimpleRegression countOverNanos = new SimpleRegression();
    /** Indexed by operation ID, which counts invocations from 0. */
    private long[] invokedNanos = new long[0];

    CompletionWindow(Duration from, Duration until) {
        this.fromNanos = from.toNanos();
        this.untilNanos = until.toNanos();
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(ClientEvent.Invoked.class, ClientEvent.Succeeded.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof ClientEvent.Invoked invoked) {
            int id = Math.toIntExact(invoked.operationId());
            invokedNanos = Longs.ensureCapacity(invokedNanos, id + 1, id);
            invokedNanos[id] = timeNanos;
        } else if (event instanceof ClientEvent.Succeeded succeeded && timeNanos >= fromNanos) {
            completedNanos.accept(timeNanos);
            countOverNanos.addData((double) (timeNanos - fromNanos), count());
            latencyNanos.recordValue(timeNanos - invokedNanos[Math.toIntExact(succeeded.operationId())]);
        }
    }

    int count() {
        return Math.toIntExact(completedNanos.getCount());
    }

    /**
     * Returns the throughput. Batched operations complete in waves, and a short window may contain one wave more or less by
     * chance. The slope of the cumulative count depends less on that, so it is used unless much of the window is idle.
     */
    double perSecond() {
        long windowNanos = untilNanos - fromNanos;
        return completedNanos.getMax() - completedNanos.getMin() > windowNanos / 2
                ? countOverNanos.getSlope() * NANOS_PER_SECOND
                : count() * NANOS_PER_SECOND / windowNanos;
    }

    /** Returns a latency percentile in milliseconds. */
    double millis(double percent) {
        return latencyNanos.getValueAtPercentile(percent) / NANOS_PER_MILLI;
    }
}
