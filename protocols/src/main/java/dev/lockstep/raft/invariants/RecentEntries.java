package dev.lockstep.raft.invariants;

import dev.lockstep.check.FirstReports;
import dev.lockstep.check.FirstReports.Report;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.protocol.EntryDescription;
import dev.lockstep.protocol.OperationText;
import dev.lockstep.protocol.RecentInvocations;
import dev.lockstep.raft.EntryText;
import dev.lockstep.raft.LogEntry;
import dev.lockstep.random.Mix;
import dev.lockstep.statemachine.Command;
import java.util.Optional;

/** The entries behind the latest prefix hashes of {@link ReplicaLogs}, so that a violation can name their commands. */
final class RecentEntries {

    private final FirstReports<LogEntry> appended = new FirstReports<>();
    private final FirstReports<LogEntry> applied = new FirstReports<>();
    private final RecentInvocations invocations = new RecentInvocations();
    private final ReplicaLogs logs;

    RecentEntries(ReplicaLogs logs) {
        this.logs = logs;
    }

    RecentInvocations invocations() {
        return invocations;
    }

    /** Returns the entry that was applied first at each index, which {@link StateMachineSafety} records. */
    FirstReports<LogEntry> applied() {
        return applied;
    }

    /** Returns the first server that applied an index, or -1 if it is not retained. */
    int firstToApply(long index) {
        return applied.at(index).stream().mapToInt(Report::node).findFirst().orElse(-1);
    }

    void add(int server, long index, long prefixHash, LogEntry entry) {
        appended.add(index, prefixHash, server, entry);
    }

    /** Describes an entry, as in {@code put k1 "a" (operation 7 of client 3) of term 2}. */
    EntryDescription describe(LogEntry entry) {
        EntryDescription command = EntryDescription.of(EntryText.of(entry));
        if (entry.command() instanceof Command.Execute execute) {
            command = invocations.describe(execute.client(), execute.operation());
        } else if (entry.command() instanceof Command.OpenSession open) {
            command = command.withText(OperationText.withOrigin(command.text(), -1, open.client()));
        }
        return command.withText(command + " of term " + entry.term());
    }

    /** Adds the content of an entry to a violation that is about that entry. */
    InvariantViolation withEntry(InvariantViolation violation, long index, long prefixHash) {
        return appended.find(index, prefixHash)
                .map(entry -> with(violation, "; entry " + index + " is ", entry))
                .orElseGet(() -> withoutEntries(violation));
    }

    /** Adds the first entries at which a server's log differs from the expected prefix, as far as they are retained. */
    InvariantViolation withDifference(InvariantViolation violation, int server, long index, long expectedHash) {
        Report<LogEntry> expected = appended.find(index, expectedHash).orElse(null);
        if (expected == null) {
            return withoutEntries(violation);
        }
        int holder = expected.node();
        Optional<Report<LogEntry>> earlier = predecessor(expected);
        while (earlier.isPresent()
                && !logs.holds(server, earlier.get().index(), earlier.get().hash())) {
            expected = earlier.get();
            earlier = predecessor(expected);
        }
        long first = expected.index();
        InvariantViolation half =
                with(violation.nodes(holder), "; at index " + first + ", server " + holder + " had ", expected);
        String contrast = ", but server " + server + " has ";
        if (first > logs.lastIndex(server)) {
            return half.withDetail(half.detail() + contrast + "no entry");
        }
        return appended.find(first, logs.prefixHash(server, first))
                .map(actual -> with(half, contrast, actual))
                .orElseGet(() -> half.withDetail(half.detail() + contrast + "a different log"));
    }

    private Optional<Report<LogEntry>> predecessor(Report<LogEntry> entry) {
        return appended.at(entry.index() - 1).stream()
                .filter(previous -> Mix.mix(previous.hash(), entry.value().hash()) == entry.hash())
                .findFirst();
    }

    private InvariantViolation with(InvariantViolation violation, String introduction, Report<LogEntry> entry) {
        EntryDescription description = describe(entry.value());
        return violation
                .withDetail(violation.detail() + introduction + description)
                .nodes(entry.node())
                .index(entry.index())
                .operation(description.ids());
    }

    private static InvariantViolation withoutEntries(InvariantViolation violation) {
        return violation.withDetail(violation.detail() + "; the check has no record of the entry's command");
    }
}
