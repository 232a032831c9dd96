package dev.lockstep.story;

import dev.lockstep.check.Contradiction;
import dev.lockstep.check.History;
import dev.lockstep.check.Linearizability;
import dev.lockstep.check.ViolationFacts;
import dev.lockstep.model.KeyValueModel;
import dev.lockstep.protocol.InitialRecords;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Minimizes the operations on one key that cannot be linearized.
 *
 * <p>Removing a write from a correct history would make its readers look wrong. So a set of operations is always checked
 * together with its <em>sources</em>: the writes that its results may have come from. Any other write can be deleted from a
 * linearization without changing those results, so a set that fails with its sources proves that the whole history fails.
 */
final class ConflictSearch {

    private static final int CONFIGURATION_LIMIT = 100_000;

    /** The maximum number of recent operations from which the search starts. */
    private static final int MAX_WINDOW = 1_024;

    private final List<LoggedOperation> history;
    private final Linearizability<Operation, Outcome, KeyValueModel.Cell> checker;

    /** The operations that may have changed the key. */
    private final List<LoggedOperation> writes;

    ConflictSearch(List<LoggedOperation> history, InitialRecords records) {
        this.history = history;
        this.checker = new Linearizability<>(new KeyValueModel(records), CONFIGURATION_LIMIT);
        this.writes = history.stream().filter(ConflictSearch::mayWrite).toList();
    }

    /** Returns a conflict from which no operation can be removed, or empty if none is found within the limits. */
    Optional<Conflict> find(ViolationFacts facts) {
        List<LoggedOperation> core = history.stream()
                .filter(operation -> facts.operations().contains(operation.id()))
                .toList();
        long endNanos = Objects.requireNonNullElse(facts.occurredNanos(), Long.MAX_VALUE);
        List<LoggedOperation> before = history.stream()
                .filter(operation -> operation.invokedNanos() <= endNanos)
                .toList();
        for (int window = 4; contradiction(core) == null; window *= 2) {
            if (window > MAX_WINDOW || window / 2 > before.size()) {
                return Optional.empty();
            }
            core = union(core, before.subList(Math.max(0, before.size() - window), before.size()));
        }
        core = minimized(core);
        return Optional.of(new Conflict(withSources(core), core, Objects.requireNonNull(contradiction(core))));
    }

    private List<LoggedOperation> minimized(List<LoggedOperation> failing) {
        List<LoggedOperation> core = failing;
        for (int size = Integer.highestOneBit(core.size()); size > 0; size /= 2) {
            int from = 0;
            while (from < core.size()) {
                List<LoggedOperation> rest = new ArrayList<>(core);
                rest.subList(from, Math.min(from + size, rest.size())).clear();
                if (contradiction(rest) == null) {
                    from += size;
                } else {
                    core = rest;
                    // removing this operation may make an earlier one unnecessary, so start over
                    from = size == 1 ? 0 : from;
                }
            }
        }
        return core;
    }

    private @Nullable Contradiction<Operation, Outcome> contradiction(List<LoggedOperation> core) {
        History<Operation, Outcome> part = new History<>();
        for (LoggedOperation operation : withSources(core)) {
            part.invoke(operation.id(), operation.client(), operation.invokedNanos(), operation.operation());
            Outcome outcome = operation.outcome();
            if (outcome != null) {
                part.ok(operation.id(), operation.completedNanos(), outcome);
            }
        }
        return checker.judge(part, null).contradiction();
    }

    /** Adds the sources transitively, because a compare-and-set is a source that has sources itself. */
    private List<LoggedOperation> withSources(List<LoggedOperation> core) {
        List<LoggedOperation> all = new ArrayList<>(core);
        List<LoggedOperation> others = new ArrayList<>(writes);
        others.removeIf(write -> core.stream().anyMatch(member -> member.id() == write.id()));
        for (int i = 0; i < all.size(); i++) {
            LoggedOperation reader = all.get(i);
            if (observes(reader)) {
                Value value = observed(reader);
                String text = value == null ? null : value.text();
                others.removeIf(write -> isSource(write, reader, text, core) && all.add(write));
            }
        }
        return union(all, List.of());
    }

    private boolean isSource(
            LoggedOperation write, LoggedOperation reader, @Nullable String seen, List<LoggedOperation> core) {
        Value value = written(write.operation());
        if (value != null) {
            return seen != null
                    && (write.operation() instanceof KeyValueOperation.Append
                            ? seen.contains(value.text())
                            : seen.startsWith(value.text()));
        }
        // deletes are indistinguishable: each is a source unless it is certainly overwritten or follows the read
        return !reader.precedes(write)
                && (seen == null || startsWithAppend(seen))
                && core.stream()
                        .noneMatch(between -> write.precedes(between)
                                && between.precedes(reader)
                                && hidesDelete(between, seen == null));
    }

    private boolean startsWithAppend(String seen) {
        return writes.stream()
                .anyMatch(write -> write.operation() instanceof KeyValueOperation.Append append
                        && seen.startsWith(append.value().text()));
    }

    /** Appends can follow a delete, so a value is independent of it only after a put. */
    private static boolean hidesDelete(LoggedOperation between, boolean isAbsenceSeen) {
        boolean sets = mayWrite(between) && written(between.operation()) != null;
        return isAbsenceSeen
                ? sets || (observes(between) && observed(between) != null)
                : sets && !(between.operation() instanceof KeyValueOperation.Append);
    }

    private static boolean mayWrite(LoggedOperation operation) {
        Outcome outcome = operation.outcome();
        return !operation.operation().isReadOnly() && (outcome == null || outcome.applied());
    }

    /** Returns whether the operation's result or effect depends on the value of the key. */
    private static boolean observes(LoggedOperation operation) {
        return operation.operation() instanceof KeyValueOperation.CompareAndSet
                || (operation.operation().isReadOnly() && operation.outcome() != null);
    }

    private static @Nullable Value observed(LoggedOperation reader) {
        Outcome outcome = reader.outcome();
        return outcome == null ? ((KeyValueOperation.CompareAndSet) reader.operation()).expected() : outcome.value();
    }

    /** Returns the value that a write stores or appends, or null for a read or delete. */
    static @Nullable Value written(KeyValueOperation operation) {
        if (operation instanceof KeyValueOperation.Put put) {
            return put.value();
        } else if (operation instanceof KeyValueOperation.Append append) {
            return append.value();
        }
        return operation instanceof KeyValueOperation.CompareAndSet swap ? swap.update() : null;
    }

    private static List<LoggedOperation> union(List<LoggedOperation> some, List<LoggedOperation> more) {
        Map<Long, LoggedOperation> byId = new TreeMap<>();
        some.forEach(operation -> byId.put(operation.id(), operation));
        more.forEach(operation -> byId.put(operation.id(), operation));
        return List.copyOf(byId.values());
    }
}
