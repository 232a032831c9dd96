package dev.lockstep.raft.invariants;

import dev.lockstep.protocol.Cluster;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.raft.invariants.ReplicaLogs.End;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a server votes only for a candidate whose log was at least as up to date as its own when the election began
 * (§5.4.1). It compares the logs themselves, and not what the request says. A vote for a superseded candidacy elects nobody,
 * and is ignored.
 */
final class ElectionRestriction extends RaftInvariant {
    private final ReplicaLogs logs;

    // The latest candidacy of each server.
    private final long[] terms;
    private final @Nullable End[] ends;

    ElectionRestriction(Cluster cluster, ReplicaLogs logs) {
        super("election-restriction", cluster, RaftEvent.VoteGranted.class);
        this.logs = logs;
        terms = new long[cluster.replicas()];
        ends = new End[cluster.replicas()];
    }

    @Override
    void check(int node, RaftEvent event) {
        if (!(event instanceof RaftEvent.VoteGranted vote) || !cluster().isReplica(vote.candidate())) {
            return;
        }
        int candidate = vote.candidate();
        End own = logs.end(node);
        End offered = ends[candidate];
        if (candidate == node) {
            terms[node] = vote.term();
            ends[node] = own;
        } else if (terms[candidate] == vote.term() && own != null && offered != null && own.isAheadOf(offered)) {
            throw violation("server " + node + ", whose log ends with " + own + ", voted in term " + vote.term()
                            + " for server " + candidate + ", whose log ended with " + offered)
                    .rule("vote-for-older-log")
                    .nodes(node, candidate)
                    .index(own.index(), offered.index())
                    .term(vote.term());
        }
    }
}
