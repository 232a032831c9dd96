package dev.lockstep.raft.invariants;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.raft.LogSlice;
import dev.lockstep.raft.LongList;
import dev.lockstep.raft.RaftEvent;
import java.util.TreeMap;

/**
 * Log Matching: if two logs contain an entry with the same index and term, then the logs are identical in all entries
 * up through that index (Figure 3, §5.3).
 */
final class LogMatching extends RaftInvariant {

    /**
     * Marks an index whose first term was undone. No entry has this term, so later entries at the index go to
     * {@link #others}.
     */
    private static final long FORGOTTEN = -1;

    private final ReplicaLogs logs;
    private final UndoneElections undone;
    private long lastIndex;
    // The first term seen at each index, and its prefix hash. The rare later terms at an index are in the map.
    private final LongList terms;
    private final LongList prefixHashes;
    private final TreeMap<IndexAndTerm, Long> others = new TreeMap<>();

    LogMatching(Cluster cluster, ReplicaLogs logs) {
        super(
                "log-matching",
                cluster,
                RaftEvent.EntriesAppended.class,
                RaftEvent.LogCompacted.class,
                RaftEvent.Recovered.class,
                RaftEvent.LeaderElected.class,
                RaftEvent.TermAdvanced.class,
                RaftEvent.Promised.class);
        this.undone = new UndoneElections(cluster);
        this.logs = logs;
        this.terms = logs.newList();
        this.prefixHashes = logs.newList();
    }

    @Override
    void check(int node, RaftEvent event) {
        if (event instanceof RaftEvent.EntriesAppended appended) {
            check(node, appended.firstIndex(), appended.entries());
            return;
        }
        long undoneTerm = undone.update(nowNanos(), node, event);
        if (undoneTerm > 0) {
            forget(undoneTerm);
        }
        if (event instanceof RaftEvent.Recovered recovered) {
            check(node, recovered.snapshotIndex() + 1, recovered.entries());
        } else if (event instanceof RaftEvent.LogCompacted) {
            terms.discardBefore(logs.horizon());
            prefixHashes.discardBefore(logs.horizon());
            others.headMap(new IndexAndTerm(logs.horizon(), 0)).clear();
        }
    }

    private void forget(long term) {
        others.keySet().removeIf(place -> place.term == term);
        for (long index = logs.horizon(); index <= lastIndex; index++) {
            if (terms.get(index) == term) {
                terms.set(index, FORGOTTEN);
            }
        }
    }

    private void check(int node, long firstIndex, LogSlice entries) {
        lastIndex = Math.max(lastIndex, firstIndex + entries.size() - 1);
        for (int i = 0; i < entries.size(); i++) {
            long index = firstIndex + i;
            if (index < logs.horizon()) {
                continue;
            }
            long term = entries.get(i).term();
            long prefixHash = logs.prefixHash(node, index);
            long expected = known(index, term, prefixHash);
            if (expected != prefixHash) {
                InvariantViolation violation = violation(
                                "the log of server " + node + " differs from another one up to index " + index
                                        + ", where both have an entry of term " + term)
                        .rule("different-prefix")
                        .nodes(node)
                        .index(index)
                        .term(term);
                throw logs.recent().withDifference(violation, node, index, expected);
            }
        }
    }

    /** Returns the prefix hash recorded for an index and term, first recording {@code prefixHash} if there is none. */
    private long known(long index, long term, long prefixHash) {
        long firstTerm = terms.get(index);
        if (firstTerm == term) {
            return prefixHashes.get(index);
        } else if (firstTerm == 0) {
            terms.set(index, term);
            prefixHashes.set(index, prefixHash);
            return prefixHash;
        }
        Long other = others.putIfAbsent(new IndexAndTerm(index, term), prefixHash);
        return other == null ? prefixHash : other;
    }

    private record IndexAndTerm(long index, long term) implements Comparable<IndexAndTerm> {

        @Override
        public int compareTo(IndexAndTerm other) {
            int byIndex = Long.compare(index, other.index);
            return byIndex != 0 ? byIndex : Long.compare(term, other.term);
        }
    }
}
