package dev.lockstep.raft;

import dev.lockstep.node.Internal;

/** How read-only operations are served. All modes except {@link #LOCAL_STALE} are linearizable. */
public enum ReadMode {
    /** Reads go through the log, like writes. */
    LOG,
    /** The leader confirms its leadership with a round of heartbeats, then reads its local state (dissertation 6.4). */
    READ_INDEX,
    /**
     * The leader reads its local state immediately while it holds a lease: the period after a majority's acknowledgment
     * in which none of them votes for another server (dissertation 6.4.1). Without a lease it falls back to
     * {@link #READ_INDEX}. Safety depends on {@code clockDriftBound}.
     */
    LEASE,
    /** Any server obtains a read index from the leader, and reads its local state once it has applied that index. */
    FOLLOWER_READ_INDEX,
    /**
     * Any server reads its local state immediately. Not linearizable: a result may be arbitrarily stale, and older than
     * that of an earlier read. Gives a lower bound for the latency of the other modes.
     */
    LOCAL_STALE;

    /** Returns whether each client reads from a home server, chosen by client id, instead of from the leader. */
    @Internal
    public boolean isAtAnyServer() {
        return this == FOLLOWER_READ_INDEX || this == LOCAL_STALE;
    }
}
