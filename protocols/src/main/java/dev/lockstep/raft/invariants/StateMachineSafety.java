package dev.lockstep.raft.invariants;

import dev.lockstep.check.FirstReports.Report;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.EntryDescription;
import dev.lockstep.protocol.OperationText;
import dev.lockstep.raft.LogEntry;
import dev.lockstep.raft.LongList;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.random.Mix;
import dev.lockstep.statemachine.OutcomeDigest;
import dev.lockstep.statemachine.Result;
import java.util.Locale;

/**
 * State Machine Safety: if a server has applied a log entry at a given index to its state machine, no other server will
 * ever apply a different log entry for the same index (Figure 3, §5.4.3). Also checks that servers apply entries in
 * order without gaps, and get the same results.
 */
final class StateMachineSafety extends RaftInvariant {

    private final LongList applied = new LongList();
    private final long[] lastApplied;
    private final ReplicaLogs logs;

    StateMachineSafety(Cluster cluster, ReplicaLogs logs) {
        super(
                "state-machine-safety",
                cluster,
                RaftEvent.EntriesApplied.class,
                RaftEvent.SnapshotInstalled.class,
                RaftEvent.LogCompacted.class,
                RaftEvent.Recovered.class);
        this.logs = logs;
        lastApplied = new long[cluster.replicas()];
    }

    @Override
    boolean survivesDiskLoss(int node) {
        return true;
    }

    @Override
    void check(int node, RaftEvent event) {
        if (event instanceof RaftEvent.EntriesApplied entries) {
            if (entries.firstIndex() != lastApplied[node] + 1) {
                throw violation("server " + node + " applied entry " + entries.firstIndex() + " after "
                                + lastApplied[node])
                        .rule("out-of-order")
                        .nodes(node)
                        .index(entries.firstIndex(), lastApplied[node]);
            }
            lastApplied[node] += entries.entries().size();
            for (int i = 0; i < entries.entries().size(); i++) {
                check(node, entries.firstIndex() + i, entries.entries().get(i), entries.result(i));
            }
        } else if (event instanceof RaftEvent.SnapshotInstalled installed) {
            if (installed.lastIndex() <= lastApplied[node]) {
                throw violation("server " + node + " went back from entry " + lastApplied[node]
                                + " to a snapshot up to entry " + installed.lastIndex())
                        .rule("state-rolled-back")
                        .nodes(node)
                        .index(lastApplied[node], installed.lastIndex());
            }
            lastApplied[node] = installed.lastIndex();
        } else if (event instanceof RaftEvent.Recovered recovered) {
            lastApplied[node] = recovered.snapshotIndex();
        } else if (event instanceof RaftEvent.LogCompacted) {
            applied.discardBefore(logs.horizon());
        }
    }

    private void check(int node, long index, LogEntry entry, Result result) {
        long hash = Mix.mix(entry.hash() + result.verdict().ordinal(), OutcomeDigest.of(result.outcome()));
        long known = applied.get(index);
        if (known == 0) {
            applied.set(index, hash);
            logs.recent().applied().add(index, hash, node, entry);
        } else if (known != hash) {
            throw different(node, index, entry, result);
        }
    }

    private InvariantViolation different(int node, long index, LogEntry entry, Result result) {
        EntryDescription actual = logs.recent().describe(entry);
        String action = "server " + node + " applied " + actual + " at index " + index;
        InvariantViolation violation = violation(
                        action + ", where another server had applied a different entry or got a different result")
                .rule("different-entry")
                .nodes(node)
                .index(index)
                .operation(actual.ids());
        Report<LogEntry> first =
                logs.recent().applied().find(index, applied.get(index)).orElse(null);
        if (first == null) {
            return violation;
        }
        EntryDescription expected = logs.recent().describe(first.value());
        String difference = first.value().hash() == entry.hash()
                ? " with the result " + describe(result) + ", but server " + first.node()
                        + " got a different result for the same entry"
                : ", where server " + first.node() + " had applied " + expected;
        return violation.withDetail(action + difference).nodes(first.node()).operation(expected.ids());
    }

    private static String describe(Result result) {
        return "(" + result.verdict().name().toLowerCase(Locale.ROOT).replace('_', ' ') + ", "
                + OperationText.outcome(result.outcome()) + ")";
    }
}
