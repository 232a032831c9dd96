package dev.lockstep.raft.invariants;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.raft.LongList;
import dev.lockstep.raft.RaftEvent;

/**
 * Checks that all servers commit the same entry at each index, and that no server deletes a committed entry once it has
 * reached the term of the commit. Both follow from Leader Completeness (§5.4). A server in an older term may still
 * follow a stale leader and lose its copy, because no majority relies on that copy.
 */
final class CommittedStays extends RaftInvariant {

    private final ReplicaLogs logs;
    private final LongList committedHashes;
    /** The term in which each entry was first known to be committed. */
    private final LongList committedTerms;

    /** The server that first committed each entry, plus one so that 0 means absent. */
    private final LongList committers;

    private final long[] terms;
    private long committedIndex;

    CommittedStays(Cluster cluster, ReplicaLogs logs) {
        super(
                "committed-stays",
                cluster,
                RaftEvent.TermAdvanced.class,
                RaftEvent.LogTruncated.class,
                RaftEvent.CommitAdvanced.class,
                RaftEvent.LogCompacted.class,
                RaftEvent.Recovered.class);
        this.logs = logs;
        this.committedHashes = logs.newList();
        this.committedTerms = logs.newList();
        this.committers = logs.newList();
        this.terms = new long[cluster.replicas()];
    }

    @Override
    boolean survivesDiskLoss(int node) {
        return true;
    }

    @Override
    void check(int node, RaftEvent event) {
        if (event instanceof RaftEvent.TermAdvanced advanced) {
            terms[node] = advanced.term();
        } else if (event instanceof RaftEvent.Recovered recovered) {
            terms[node] = recovered.term();
        } else if (event instanceof RaftEvent.CommitAdvanced advanced) {
            committed(node, advanced.term(), advanced.commitIndex());
        } else if (event instanceof RaftEvent.LogTruncated truncated) {
            truncated(node, truncated.fromIndex());
        } else if (event instanceof RaftEvent.LogCompacted) {
            committedHashes.discardBefore(logs.horizon());
            committedTerms.discardBefore(logs.horizon());
            committers.discardBefore(logs.horizon());
        }
    }

    /**
     * Returns the number of committed entries that a server lacks. Any entry before the horizon is assumed to match.
     */
    long missingFrom(int node) {
        long index = committedIndex;
        while (index > 0
                && !logs.holds(
                        node,
                        index,
                        index < logs.horizon() ? logs.prefixHash(node, index) : committedHashes.get(index))) {
            index--;
        }
        return committedIndex - index;
    }

    private void truncated(int node, long index) {
        // ReplicaLogs has already truncated the log, but retains the truncated hashes until they are overwritten.
        if (index <= committedIndex
                && committedTerms.get(index) <= terms[node]
                && logs.prefixHash(node, index) == committedHashes.get(index)) {
            InvariantViolation violation = violation(
                            "server " + node + " removed entry " + index + ", which is committed")
                    .rule("committed-entry-removed")
                    .nodes(node, committer(index))
                    .index(index);
            throw logs.recent().withEntry(violation, index, committedHashes.get(index));
        }
    }

    private void committed(int node, long term, long index) {
        long known = Math.min(index, committedIndex);
        if (known >= logs.horizon() && !logs.holds(node, known, committedHashes.get(known))) {
            InvariantViolation violation = violation("server " + node + " committed entry " + index
                            + ", but its log differs up to index " + known + " from what was committed before")
                    .rule("different-prefix")
                    .nodes(node, committer(known))
                    .index(index, known);
            throw logs.recent().withDifference(violation, node, known, committedHashes.get(known));
        }
        for (long i = committedIndex + 1; i <= index; i++) {
            committedHashes.set(i, logs.prefixHash(node, i));
            committedTerms.set(i, term);
            committers.set(i, node + 1L);
        }
        committedIndex = Math.max(committedIndex, index);
    }

    private int committer(long index) {
        return (int) committers.get(index) - 1;
    }
}
