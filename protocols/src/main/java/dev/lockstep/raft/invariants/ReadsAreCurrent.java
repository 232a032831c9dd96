package dev.lockstep.raft.invariants;

import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.OperationTable;
import dev.lockstep.raft.RaftEvent;

/**
 * Checks that a read that bypasses the log observes every entry that any server knew to be committed when the read was
 * invoked, and hence every write acknowledged by then (dissertation 6.4). It does not apply to {@code LOCAL_STALE}.
 */
final class ReadsAreCurrent extends RaftInvariant {

    /** The age, in operations, at which a read may be dropped, so that reads that never complete do not accumulate. */
    private static final long MAX_AGE = 1 << 18;

    private static final int MIN_READS_TO_PRUNE = 64;

    private final OperationTable<Read> reads = new OperationTable<>();
    private final ReplicaLogs logs;
    private long committedIndex;
    private int readsToPrune = MIN_READS_TO_PRUNE;

    private static final class Read extends OperationTable.Row {
        /** The commit index when the read began. */
        final long committedIndex;

        Read(long operationId, long committedIndex) {
            super(operationId);
            this.committedIndex = committedIndex;
        }
    }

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
            if (reads.size() >= readsToPrune) {
                dropReadsBefore(begun.operationId() - MAX_AGE);
            }
            reads.put(new Read(begun.operationId(), committedIndex));
        } else if (event instanceof RaftEvent.ReadAnswered answered) {
            Read read = reads.remove(answered.operationId());
            checkCurrent(node, answered, read == null ? 0 : read.committedIndex);
        }
    }

    private void dropReadsBefore(long operationId) {
        for (Read read : reads.rows()) {
            if (read.id() < operationId) {
                reads.remove(read.id());
            }
        }
        readsToPrune = Math.max(MIN_READS_TO_PRUNE, 2 * reads.size());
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
