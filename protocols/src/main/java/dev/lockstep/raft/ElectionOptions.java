package dev.lockstep.raft;

import dev.lockstep.node.Internal;

/**
 * The dissertation's extensions to leader election. All servers of a cluster use the same settings; mixed clusters are
 * not modeled.
 *
 * @param preVote whether a server checks that it could win an election before it increments its term (dissertation
 *     9.6). A partitioned server then rejoins without disrupting the leader, and a server with a stale log never
 *     disrupts it
 * @param checkQuorum whether a leader steps down when no majority has responded for {@code electionTimeoutMin}
 *     (dissertation 6.2), so that its clients fail over. It notices that after one to two such timeouts. Without it, a
 *     leader that reaches some followers but cannot commit may stay in place indefinitely, because PreVote or
 *     stickiness makes those followers block the election of another server
 * @param stickiness whether a server ignores vote requests within {@code electionTimeoutMin} of hearing from a leader
 *     (dissertation 4.2.3), so that removed or partitioned servers cannot depose the leader. Pre-votes are rejected in
 *     that period regardless of this option
 * @param leadershipTransfer whether a leader transfers leadership on request (dissertation 3.10). A transfer is aborted
 *     after {@code electionTimeoutMin}
 * @param preferLongestConnected whether a stopping leader transfers to the voter that has responded without
 *     interruption for longest, as in etcd, instead of the most up-to-date one. In a rolling restart, that is often the
 *     next to stop
 * @param adaptive whether and how election timeouts adapt to the network
 */
public record ElectionOptions(
        boolean preVote,
        boolean checkQuorum,
        boolean stickiness,
        boolean leadershipTransfer,
        boolean preferLongestConnected,
        AdaptiveTimeoutOptions adaptive) {

    /** The default options, with all extensions enabled as in production systems. */
    public static final ElectionOptions DEFAULTS = new ElectionOptions(
            // As in etcd, TiKV, KRaft (KIP-996), HashiCorp's raft and MicroRaft. It adds one round trip to each
            // election, and avoids an election when a partitioned server rejoins.
            true,
            // As in all of these. It is free, because heartbeats are acknowledged anyway.
            true,
            // As in etcd, TiKV and HashiCorp's raft. Lease reads depend on it (dissertation 6.4.1).
            true,
            // As in all of these. It has no effect until a transfer is requested.
            true);

    /** The basic election algorithm of §5.2, with no extensions. */
    public static final ElectionOptions PLAIN = new ElectionOptions(false, false, false, false);

    /** Creates options from all components. */
    @Internal
    public ElectionOptions {}

    /** Creates options under which a stopping leader transfers to its most up-to-date voter. */
    public ElectionOptions(boolean preVote, boolean checkQuorum, boolean stickiness, boolean leadershipTransfer) {
        this(preVote, checkQuorum, stickiness, leadershipTransfer, false, AdaptiveTimeoutOptions.DEFAULTS);
    }

    /** Returns a copy with the given options for adaptive election timeouts. */
    public ElectionOptions withAdaptive(AdaptiveTimeoutOptions other) {
        return new ElectionOptions(preVote, checkQuorum, stickiness, leadershipTransfer, preferLongestConnected, other);
    }
}
