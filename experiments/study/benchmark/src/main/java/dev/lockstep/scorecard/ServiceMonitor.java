package dev.lockstep.scorecard;

import com.google.common.primitives.Longs;
import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Finds the time from which the offered load is served within a deadline. Unlike a recovery of throughput, this includes
 * the time to drain the backlog.
 */
public final class ServiceMonitor implements Observer {

    private static final int WINDOWS_PER_DEADLINE = 4;

    /** In a normal window, this fraction of the invoked operations succeeds within the deadline. */
    private static final double SERVED = 0.95;

    private final long deadlineNanos;
    private final long windowNanos;
    private final int[] invoked;
    private final int[] served;

    /** Indexed by operation ID, which counts invocations from 0. */
    private long[] invokedNanos = {};

    private long lastInvokedNanos;

    /** Creates the observer of an open loop that ends by {@code duration}. */
    public ServiceMonitor(Duration deadline, Duration duration) {
        deadlineNanos = deadline.toNanos();
        windowNanos = deadlineNanos / WINDOWS_PER_DEADLINE;
        invoked = new int[window(duration.toNanos()) + 1];
        served = new int[invoked.length];
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(ClientEvent.Invoked.class, ClientEvent.Succeeded.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (window(timeNanos) >= invoked.length) {
            return; // the final reads of a whole server
        }
        if (event instanceof ClientEvent.Invoked invocation) {
            int id = Math.toIntExact(invocation.operationId());
            invokedNanos = Longs.ensureCapacity(invokedNanos, id + 1, id);
            invokedNanos[id] = timeNanos;
            lastInvokedNanos = timeNanos;
            invoked[window(timeNanos)]++;
        } else if (event instanceof ClientEvent.Succeeded success) {
            long since = invokedNanos[Math.toIntExact(success.operationId())];
            served[window(since)] += timeNanos - since <= deadlineNanos ? 1 : 0;
        }
    }

    /**
     * Returns the time from a disturbance until the last abnormal window ended. It is empty unless normal windows have
     * followed for a whole deadline.
     */
    public Optional<Duration> recovery(Duration disturbance) {
        // the operations of later windows may still succeed in time
        int end = window(lastInvokedNanos - deadlineNanos);
        int first = end;
        while (first > window(disturbance.toNanos()) && served[first - 1] >= SERVED * invoked[first - 1]) {
            first--;
        }
        return end - first < WINDOWS_PER_DEADLINE
                        || Arrays.stream(served, first, end).sum() == 0
                ? Optional.empty()
                : Optional.of(Duration.ofNanos(Math.max(0, first * windowNanos - disturbance.toNanos())));
    }

    private int window(long timeNanos) {
        return Math.toIntExact(timeNanos / windowNanos);
    }
}
