package dev.lockstep.raft.invariants;

import dev.lockstep.protocol.Cluster;
import dev.lockstep.raft.RaftEvent;

/**
 * Checks that a read that bypasses the log observes every entry that any server knew to be committed when the read was
 * invoked, and hence every write acknowledged by then (dissertation 6.4).
 */
final class ReadsAreCurrent extends RaftInvariant {

    private final ReadsInFlight committedBefore = new ReadsInFlight();
    private final ReplicaLogs logs;
    private long committedIndex;

    ReadsAreCurrent(Cluster cluster, ReplicaLogs logs) {
        super(
                "reads-are-current",
                cluster,
                RaftEvent.CommitAdvanced.class,
                RaftEvent.ReadBegun.class,
                RaftEvent.ReadAnswered.class);
        this.logs = logs;
    }

    @Override
    void check(int node, RaftEvent event) {
        if (event instanceof RaftEvent.CommitAdvanced advanced) {
            committedIndex = Math.max(committedIndex, advanced.commitIndex());
        } else if (event instanceof RaftEvent.ReadBegun begun) {
            committedBefore.put(begun.operationId(), committedIndex);
        } else if (event instanceof RaftEvent.ReadAnswered answered) {
            checkCurrent(node, answered, committedBefore.take(answered.operationId()));
        }
    }

    private void checkCurrent(int node, RaftEvent.ReadAnswered answered, long committed) {
        if (answered.index() < committed) {
            throw violation("stale read: " + logs.recent().invocations().describe(answered.operationId())
                            + " was served from the state at entry " + answered.index() + ", but entry "
                            + committed + " was committed before it was invoked")
                    .rule("stale-read")
                    .nodes(node, logs.recent().firstToApply(committed))
                    .operation(answered.operationId())
                    .index(answered.index(), committed);
        }
    }
}
