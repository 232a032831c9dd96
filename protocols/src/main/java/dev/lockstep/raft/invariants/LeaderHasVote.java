package dev.lockstep.raft.invariants;

import dev.lockstep.protocol.Cluster;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.raft.RoleName;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Checks that a leader is a voter. A non-voter may lead only until its own removal is committed (dissertation 4.2.2).
 */
final class LeaderHasVote extends RaftInvariant {

    private static final long NEVER = Long.MAX_VALUE;

    private final ReplicaLogs logs;
    private final BitSet leaders = new BitSet();

    /** The time at which each leader learned that its removal is committed, or {@link #NEVER}. */
    private final long[] removedNanos;

    LeaderHasVote(Cluster cluster, ReplicaLogs logs) {
        super(
                "leader-has-vote",
                cluster,
                RaftEvent.RoleChanged.class,
                RaftEvent.CommitAdvanced.class,
                RaftEvent.EntriesAppended.class,
                RaftEvent.LogStored.class,
                RaftEvent.Recovered.class);
        this.logs = logs;
        removedNanos = new long[cluster.replicas()];
        Arrays.fill(removedNanos, NEVER);
    }

    @Override
    void check(int node, RaftEvent event) {
        if (event instanceof RaftEvent.Recovered) {
            leaders.clear(node);
            removedNanos[node] = NEVER;

        } else if (event instanceof RaftEvent.RoleChanged changed) {
            leaders.set(node, changed.to() == RoleName.LEADER);
            removedNanos[node] = NEVER;
            if (leaders.get(node) && !logs.configurations(node).mayVote(node, logs.commitIndex(node))) {
                throw violation("server " + node + " leads term " + changed.term() + " but is not a voter in "
                                + logs.configuration(node))
                        .rule("non-voter-elected")
                        .nodes(node)
                        .term(changed.term());
            }
        }
        if (leaders.get(node)) {
            requireSteppedDown(node, nowNanos());
            // The leader that commits a joint configuration stays until C_new is committed (dissertation 4.3).
            boolean isRemoved = logs.configurations(node).latestIndex() <= logs.commitIndex(node)
                    && !logs.configuration(node).isJoint()
                    && !RequiredQuorums.isVoter(logs.configuration(node), node);
            if (isRemoved && removedNanos[node] == NEVER) {
                removedNanos[node] = nowNanos();
            }
        } else {
            suspend();
        }
    }

    @Override
    void end(long endNanos) {
        leaders.stream().forEach(leader -> requireSteppedDown(leader, endNanos));
    }

    /** Requires a leader to step down in the same step in which it learns that its removal is committed. */
    private void requireSteppedDown(int leader, long nowNanos) {
        if (nowNanos > removedNanos[leader]) {
            throw violation("server " + leader + " remains leader although it knows that " + logs.configuration(leader)
                            + ", in which it is not a voter, is committed")
                    .rule("removed-leader-stays")
                    .nodes(leader);
        }
    }
}
