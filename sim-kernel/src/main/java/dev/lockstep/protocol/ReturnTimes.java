package dev.lockstep.protocol;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import java.util.Arrays;

/** Measures how long restarted nodes take to obtain the state that they missed, for state transfer metrics. */
public final class ReturnTimes {

    private static final long NOT_WAITING = -1;

    private long[] sinceNanos = new long[0];
    private long[] missedPosition = new long[0];
    private long highestPosition;
    private final DurationSpread spread = new DurationSpread();

    /** Starts the clock for a node if the event is its restart. */
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof NodeLifecycle.Started started && started.restart()) {
            if (node >= sinceNanos.length) {
                int before = sinceNanos.length;
                sinceNanos = Arrays.copyOf(sinceNanos, node + 1);
                missedPosition = Arrays.copyOf(missedPosition, node + 1);
                Arrays.fill(sinceNanos, before, node + 1, NOT_WAITING);
            }
            sinceNanos[node] = timeNanos;
            missedPosition[node] = highestPosition;
        } else if (event instanceof NodeLifecycle.Reformed && node < sinceNanos.length) {
            sinceNanos[node] = NOT_WAITING; // measures do not see whether a Byzantine node has caught up
        }
    }

    /** Records that a node has applied its log up to a position. Once it is past what it missed, a transfer is not due to its restart. */
    @Internal
    public void applied(int node, long position) {
        highestPosition = Math.max(highestPosition, position);
        if (node < sinceNanos.length && position > missedPosition[node]) {
            sinceNanos[node] = NOT_WAITING;
        }
    }

    /** Records that a node has obtained the state. Only the first call after each restart counts. */
    public void arrived(long timeNanos, int node) {
        if (node < sinceNanos.length && sinceNanos[node] != NOT_WAITING) {
            spread.add(timeNanos - sinceNanos[node]);
            sinceNanos[node] = NOT_WAITING;
        }
    }

    /** Reports percentiles of the catch-up times; see {@link DurationSpread#report}. */
    public void report(String name, Measure.Report report) {
        spread.report(name, report);
    }
}
