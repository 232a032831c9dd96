package dev.lockstep.measure;

import com.google.common.collect.TreeMultimap;
import dev.lockstep.measure.Availability.Outage;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.node.Internal;
import java.util.NavigableSet;
import java.util.TreeSet;

/** Separates the waits that faults cause from background delays, such as retransmissions, which a healthy run has too. */
@Internal
public final class OutageCauses {

    /** A shorter wait leaves throughput at the level that {@link SuccessTimeline} regards as recovered. */
    private static final long JITTER_NANOS = 100_000_000;

    /** Covers two successive retransmission timeouts of TCP. */
    private static final long RETRANSMISSION_NANOS = 1_000_000_000;

    /** Allows for one more step of exponential backoff than the run has shown. */
    private static final int BACKOFF = 2;

    private final boolean isNetworkNoisy;

    /** The starts and ends of faults. */
    private final NavigableSet<Long> faultsNanos = new TreeSet<>();

    private final TreeMultimap<Integer, Long> leaderChangesNanos = TreeMultimap.create();
    private long longestHealthyWaitNanos;

    public OutageCauses(NetworkConfig network) {
        isNetworkNoisy =
                network.loss() + network.corruption() + network.reordering().probability() > 0
                        || network.burstLoss() != null
                        || network.jitter() != null;
    }

    void faultChanged(long timeNanos) {
        faultsNanos.add(timeNanos);
    }

    void leaderChanged(int group, long timeNanos) {
        leaderChangesNanos.put(group, timeNanos);
    }

    /** Records a wait of a client that has just ended, after the start-up. */
    void waited(long nanos) {
        if (nanos > longestHealthyWaitNanos && faultsNanos.isEmpty()) {
            longestHealthyWaitNanos = nanos;
        }
    }

    /** Returns whether a wait is clearly longer than any before the first fault. */
    public boolean exceedsHealthyWaits(Outage wait) {
        return wait.nanos() > BACKOFF * longestHealthyWaitNanos
                || (!isNetworkNoisy && wait.nanos() > RETRANSMISSION_NANOS);
    }

    /** Returns whether a wait is too long for a background delay, or the leader has changed since the last success. */
    public boolean standsOut(Outage wait) {
        return (exceedsHealthyWaits(wait) && wait.nanos() > (isNetworkNoisy ? RETRANSMISSION_NANOS : JITTER_NANOS))
                || hasAny(leaderChangesNanos.get(wait.group()), wait.servedNanos(), wait.untilNanos());
    }

    /**
     * Returns whether a wait whose end is unknown may be more than a background delay.
     *
     * @param thresholdNanos how long after a fault the responses in flight may still arrive
     */
    boolean mayLast(Outage wait, long thresholdNanos) {
        return standsOut(wait)
                || hasAny(faultsNanos, wait.servedNanos() - thresholdNanos, wait.untilNanos())
                || (!isNetworkNoisy && !faultsNanos.isEmpty() && exceedsHealthyWaits(wait));
    }

    private static boolean hasAny(NavigableSet<Long> timesNanos, long fromNanos, long untilNanos) {
        Long next = timesNanos.ceiling(fromNanos);
        return next != null && next <= untilNanos;
    }
}
