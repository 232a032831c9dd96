package dev.lockstep.raft.invariants;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.raft.LongList;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.raft.RaftOptions;

/**
 * Checks that a snapshot is equivalent to the entries that it replaces (§7):
 *
 * <ul>
 *   <li>The state at an index, including sessions, is the same on all servers, whether they applied the entries or
 *       installed a snapshot.
 *   <li>A snapshot carries the index and term of the last applied entry.
 *   <li>A log is compacted only as far as a snapshot of applied entries covers it.
 * </ul>
 *
 * <p>A witness has no state, so its commit index takes the place of lastApplied.
 */
final class SnapshotSafety extends RaftInvariant {

    private final ReplicaLogs logs;
    private final RaftOptions options;
    // The state hash after each entry, and the entry's term, as reported by the first server to apply it.
    private final LongList states = new LongList();
    private final LongList terms;
    private final long[] lastApplied;
    private final long[] compactedTo;
    private long highestApplied;

    SnapshotSafety(Cluster cluster, ReplicaLogs logs, RaftOptions options) {
        super(
                "snapshot-safety",
                cluster,
                RaftEvent.EntriesApplied.class,
                RaftEvent.SnapshotTaken.class,
                RaftEvent.LogCompacted.class,
                RaftEvent.SnapshotInstalled.class,
                RaftEvent.Recovered.class);
        this.logs = logs;
        this.terms = logs.newList();
        this.options = options;
        lastApplied = new long[cluster.replicas()];
        compactedTo = new long[cluster.replicas()];
        // The initial records are a snapshot at index 1.
        highestApplied = cluster.initialRecords().isEmpty() ? 0 : 1;
    }

    @Override
    void check(int node, RaftEvent event) {
        if (options.isWitness(node)) {
            lastApplied[node] = logs.commitIndex(node);
        }
        if (event instanceof RaftEvent.EntriesApplied applied) {
            applied(node, applied);
        } else if (event instanceof RaftEvent.SnapshotTaken taken) {
            if (taken.lastIndex() != lastApplied[node]) {
                throw violation("server " + node + " took a snapshot up to entry " + taken.lastIndex()
                                + ", having applied up to " + lastApplied[node])
                        .rule("not-at-applied-index")
                        .nodes(node)
                        .index(taken.lastIndex(), lastApplied[node]);
            }
            require(node, taken.lastIndex(), taken.lastTerm(), taken.stateHash(), "took");
        } else if (event instanceof RaftEvent.SnapshotInstalled installed) {
            if (installed.lastIndex() > highestApplied) {
                throw violation("server " + node + " installed a snapshot up to entry " + installed.lastIndex()
                                + ", which no server has applied")
                        .rule("unapplied-snapshot-installed")
                        .nodes(node)
                        .index(installed.lastIndex());
            }
            require(node, installed.lastIndex(), installed.lastTerm(), installed.stateHash(), "installed");
            lastApplied[node] = installed.lastIndex();
        } else if (event instanceof RaftEvent.LogCompacted compacted) {
            compacted(node, compacted);
        } else if (event instanceof RaftEvent.Recovered recovered) {
            if (recovered.snapshotIndex() < compactedTo[node]) {
                throw violation("server " + node + " restarted from a snapshot up to entry " + recovered.snapshotIndex()
                                + ", but had removed its log up to " + compactedTo[node])
                        .rule("snapshot-lost")
                        .nodes(node)
                        .index(recovered.snapshotIndex(), compactedTo[node]);
            }
            lastApplied[node] = recovered.snapshotIndex();
        }
    }

    private void applied(int node, RaftEvent.EntriesApplied applied) {
        int count = applied.entries().size();
        for (int i = 0; i < count; i++) {
            long index = applied.firstIndex() + i;
            if (index > highestApplied) {
                highestApplied = index;
                states.set(index, applied.stateHash(i));
                terms.set(index, applied.entries().get(i).term());
            } else if (isKnown(index) && states.get(index) != applied.stateHash(i)) {
                int other = logs.recent().firstToApply(index);
                InvariantViolation violation = violation("after entry " + index + " the state of server " + node
                                + " differs from that of " + (other < 0 ? "another server" : "server " + other)
                                + ", in its data or client sessions")
                        .rule("different-state")
                        .nodes(node, other)
                        .index(index);
                throw logs.recent().withEntry(violation, index, logs.prefixHash(node, index));
            }
        }
        lastApplied[node] = applied.firstIndex() + count - 1;
    }

    private void compacted(int node, RaftEvent.LogCompacted compacted) {
        if (compacted.toIndex() > compacted.snapshotIndex() || compacted.snapshotIndex() > lastApplied[node]) {
            throw violation("server " + node + " removed its log up to entry " + compacted.toIndex()
                            + " with a snapshot up to " + compacted.snapshotIndex() + ", having applied up to "
                            + lastApplied[node])
                    .rule("compacted-too-far")
                    .nodes(node)
                    .index(compacted.toIndex(), compacted.snapshotIndex(), lastApplied[node]);
        }
        compactedTo[node] = compacted.toIndex();
        states.discardBefore(logs.horizon());
        terms.discardBefore(logs.horizon());
    }

    private void require(int node, long index, long term, long stateHash, String verb) {
        boolean isOtherState = !options.isWitness(node) && states.get(index) != stateHash;
        if (isKnown(index) && (terms.get(index) != term || isOtherState)) {
            throw violation("server " + node + " " + verb + " a snapshot up to entry " + index + " of term " + term
                            + (terms.get(index) == term
                                    ? ", which differs from the state after that entry"
                                    : ", but that entry is of term " + terms.get(index)))
                    .rule(terms.get(index) == term ? "wrong-snapshot-state" : "wrong-snapshot-term")
                    .nodes(node, logs.recent().firstToApply(index))
                    .index(index)
                    .term(term, terms.get(index));
        }
    }

    private boolean isKnown(long index) {
        return terms.get(index) != 0;
    }
}
