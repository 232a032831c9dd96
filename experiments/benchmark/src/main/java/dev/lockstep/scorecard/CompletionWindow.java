package dev.lockstep.scorecard;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MILLI;
import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import com.google.common.primitives.Longs;
import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import java.time.Duration;
import java.util.List;
import org.HdrHistogram.Histogram;

/** Records the operations that succeed within a time window. */
final class CompletionWindow implements Observer {

    private final long fromNanos;
    private final long untilNanos;
    private final Histogram latencyNanos = new Histogram(3);
    /** Indexed by operation ID, which counts invocations from 0. */
    private long[] invokedNanos = new long[0];

    private long[] completedNanos = new long[0];
    private int count;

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
            completedNanos = Longs.ensureCapacity(completedNanos, count + 1, count);
            completedNanos[count++] = timeNanos;
            latencyNanos.recordValue(timeNanos - invokedNanos[Math.toIntExact(succeeded.operationId())]);
        }
    }

    int count() {
        return count;
    }

    /**
     * Returns the throughput of a closed loop. Batched operations complete in waves, and a short window may contain one
     * wave more or less by chance. Throughput is therefore measured over an integer number of rounds, unless that would
     * omit much of the window.
     */
    double perSecond(int inFlight) {
        int operations = (count - 1) / inFlight * inFlight;
        long spanNanos = completedNanos[operations] - completedNanos[0];
        long windowNanos = untilNanos - fromNanos;
        return spanNanos > windowNanos / 2
                ? operations * NANOS_PER_SECOND / spanNanos
                : count * NANOS_PER_SECOND / windowNanos;
    }

    /** Returns a latency percentile in milliseconds. */
    double millis(double percent) {
        return latencyNanos.getValueAtPercentile(percent) / NANOS_PER_MILLI;
    }
}
