package dev.lockstep.raft.invariants;

import dev.lockstep.protocol.Cluster;
import dev.lockstep.raft.Claim;
import dev.lockstep.raft.Configuration;
import dev.lockstep.raft.RaftEvent;

/**
 * Checks that new followers, new voters and transfer targets store what their leader {@linkplain Claim assumes}, and
 * that a snapshot has the right configuration.
 */
final class ClaimsAreTrue extends RaftInvariant {

    private final ReplicaLogs logs;
    private final long[] highestTerms;

    ClaimsAreTrue(Cluster cluster, ReplicaLogs logs) {
        super("claims-are-true", cluster, RaftEvent.TermAdvanced.class);
        this.logs = logs;
        highestTerms = new long[cluster.replicas()];
    }

    @Override
    void check(int node, RaftEvent event) {
        if (event instanceof RaftEvent.TermAdvanced advanced) {
            highestTerms[node] = Math.max(highestTerms[node], advanced.term());
        }
    }

    /** Checks a claim. The caller must not pass any once a server has lost synced data. */
    void checkClaim(int node, Claim claim) {
        if (claim instanceof Claim.FollowerStores stores && logs.isComplete(node)) {
            requireStored(node, stores.term(), stores.follower(), stores.index());
        } else if (claim instanceof Claim.SnapshotConfiguration snapshot) {
            Configuration actual = logs.configurations(node).asOf(snapshot.index());
            if (!actual.equals(snapshot.configuration())) {
                throw violation("server " + node + " took a snapshot up to entry " + snapshot.index() + " with "
                                + snapshot.configuration() + ", but its log has " + actual + " at that index")
                        .rule("wrong-snapshot-configuration")
                        .nodes(node)
                        .index(snapshot.index());
            }
        }
    }

    /** An acknowledgment stays true until the follower enters a later term. Compacted entries cannot be compared. */
    private void requireStored(int leader, long term, int follower, long index) {
        boolean isComparable =
                highestTerms[follower] <= term && index > Math.max(logs.base(leader), logs.base(follower));
        if (isComparable && !logs.mayStore(follower, index, logs.prefixHash(leader, index))) {
            throw violation("leader " + leader + " of term " + term + " relies on server " + follower
                            + " to have its log on disk up to entry " + index + ", but that server does not")
                    .rule("follower-lacks-entry")
                    .nodes(leader, follower)
                    .index(index)
                    .term(term);
        }
    }
}
