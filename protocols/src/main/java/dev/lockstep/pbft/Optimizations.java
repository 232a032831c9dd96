package dev.lockstep.pbft;

/**
 * Optional optimizations of the basic protocol (thesis §5.1).
 *
 * @param readOnly whether replicas execute read-only operations immediately, without ordering them. Clients then wait
 *     for a quorum of replies to all operations, including writes; otherwise reads could be stale (Berger, Reiser and
 *     Bessani, "Making reads in BFT state machine replication fast, linearizable, and live", 2021)
 * @param tentative whether replicas execute requests as soon as they are prepared. Clients wait for a quorum of
 *     tentative replies
 * @param digestReplies whether only one replica sends a large result, while the others send its digest
 */
public record Optimizations(boolean readOnly, boolean tentative, boolean digestReplies) {

    /** The defaults: digest replies only. */
    public static final Optimizations DEFAULTS = new Optimizations(
            // makes writes wait for slower replicas, which pays off only if reads are frequent
            false,
            // saves a message delay but needs more replies; the basic protocol is the baseline for comparison
            false,
            // costs only a retry when the designated replier is faulty
            true);

    /** The basic protocol, with every optimization off. */
    public static final Optimizations NONE = new Optimizations(false, false, false);
}
