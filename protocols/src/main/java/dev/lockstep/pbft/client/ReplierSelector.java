package dev.lockstep.pbft.client;

import java.util.BitSet;
import java.util.stream.IntStream;

/**
 * Chooses the designated replier, which sends the client the full result (thesis §5.1.1). Selection is round-robin, but
 * skips a replica that missed a reply until it replies again.
 */
final class ReplierSelector {

    private final int replicas;
    private final BitSet silent = new BitSet();

    /** The silent replicas that are known to be behind the others. Only a reply to a recent request shows that one has caught up. */
    private final BitSet lagging = new BitSet();

    private final long recentNanos;
    private long firstRecentTimestamp;
    private long recentUntilNanos = Long.MIN_VALUE;

    /** Creates a selector for which a request is recent for at most {@code recentNanos}. */
    ReplierSelector(int replicas, long recentNanos) {
        this.recentNanos = recentNanos;
        this.replicas = replicas;
    }

    /** Returns the replier for a request that is sent now. */
    int choose(long timestamp, long nowNanos) {
        if (nowNanos >= recentUntilNanos) {
            firstRecentTimestamp = timestamp;
            recentUntilNanos = nowNanos + recentNanos;
        }
        int first = (int) (timestamp % replicas);
        int next = silent.nextClearBit(first);
        if (next >= replicas) {
            next = silent.nextClearBit(0);
        }
        return next < replicas ? next : first;
    }

    /** Returns whether every replica that has not replied to a request is known to be silent. */
    boolean expectsNoMoreReplies(OutstandingRequest lane) {
        return IntStream.range(0, replicas).allMatch(replica -> lane.hasReply(replica) || silent.get(replica));
    }

    /** Records that a replica did not reply in time. */
    void failed(int replica) {
        silent.set(replica);
    }

    /** Records that the other replicas have made progress without this one. */
    void lags(int replica) {
        silent.set(replica);
        lagging.set(replica);
    }

    /** Records that a replica replied to the request with this timestamp. */
    void replied(int replica, long timestamp) {
        if (silent.get(replica) && (!lagging.get(replica) || timestamp >= firstRecentTimestamp)) {
            silent.clear(replica);
            lagging.clear(replica);
        }
    }
}
