package dev.lockstep.raft;

import dev.lockstep.node.Internal;
import dev.lockstep.protocol.AtEdges;
import dev.lockstep.protocol.AtEdges.Guarantees;
import dev.lockstep.protocol.Cluster;

/**
 * Options for the initial configuration and for membership changes (dissertation, chapter 4). {@link RaftAction} lists
 * the available changes.
 *
 * @param initialServers the number of initial voters, which are the servers with the lowest ids; the other servers are
 *     idle until they are added. 0 means all replicas
 * @param changes the membership change algorithm
 * @param ownTermFirst whether a leader must commit an entry of its own term before it starts a single-server change.
 *     The algorithm as first published lacks this rule and can lose committed entries; false reproduces the bug
 *     (Ongaro, "bug in single-server membership changes", raft-dev, July 2015)
 * @param catchUpRounds the maximum number of rounds in which a new voter may catch up with the leader's log. The last
 *     round must take less than {@code electionTimeoutMin} (dissertation 4.2.1)
 */
public record MembershipOptions(
        @AtEdges(Guarantees.SAFETY) int initialServers, Changes changes, boolean ownTermFirst, int catchUpRounds) {

    /** The default options, which follow production systems. */
    public static final MembershipOptions DEFAULTS = new MembershipOptions(
            0,
            // As in HashiCorp's raft, KRaft and MicroRaft, and in etcd when one server changes.
            Changes.SINGLE_SERVER,
            // Required for safety.
            true,
            // Dissertation 4.2.1.
            10);

    /** Validates the options. */
    public MembershipOptions {
        if (initialServers < 0) {
            throw new IllegalArgumentException(
                    "membership.initialServers=" + initialServers + " must not be negative; 0 means all replicas");
        }
        if (catchUpRounds < 1) {
            throw new IllegalArgumentException("membership.catchUpRounds=" + catchUpRounds + " must be at least 1");
        }
    }

    /** The membership change algorithms. */
    public enum Changes {
        /** Changes one voter at a time, so that any old majority overlaps any new one (dissertation 4.1). */
        SINGLE_SERVER,
        /**
         * Allows arbitrary changes through a joint configuration, which requires both majorities (§6; dissertation
         * 4.3).
         */
        JOINT_CONSENSUS
    }

    /** Returns the initial configuration of a cluster. */
    @Internal
    public Configuration initial(Cluster cluster) {
        return Configuration.ofFirst(initialServers == 0 ? cluster.replicas() : initialServers);
    }

    void validate(Cluster cluster) {
        if (initialServers > cluster.replicas()) {
            throw new IllegalArgumentException("membership.initialServers=" + initialServers
                    + " must not be above the number of replicas, " + cluster.replicas());
        }
    }
}
