package dev.lockstep.story;

import dev.lockstep.check.Contradiction;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.OperationText;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A minimal set of operations that cannot be linearized, and its explanation.
 *
 * @param operations the core and the writes that it observes, in invocation order
 * @param core the operations that are all needed for the conflict
 * @param contradiction the checker's explanation for these operations
 */
record Conflict(
        List<LoggedOperation> operations, List<LoggedOperation> core, Contradiction<Operation, Outcome> contradiction) {

    /** A read of a long list of appends has as many sources. */
    private static final int MAX_SHOWN = 12;

    private static final int TIMELINE_COLUMNS = 32;

    /** Returns the core and the latest of the other operations. */
    List<LoggedOperation> shown() {
        List<LoggedOperation> sources = new ArrayList<>(operations);
        sources.removeAll(core);
        int room = Math.min(sources.size(), Math.max(0, MAX_SHOWN - core.size()));
        return Stream.concat(core.stream(), sources.subList(sources.size() - room, sources.size()).stream())
                .sorted(Comparator.comparingLong(LoggedOperation::id))
                .toList();
    }

    /** Returns the event that completes the conflict. */
    ObservedEvent last() {
        return operations.stream()
                .map(LoggedOperation::last)
                .max(Comparator.comparingLong(ObservedEvent::number))
                .orElseThrow();
    }

    boolean isUnexplained(LoggedOperation operation) {
        return operation.id() == contradiction.unexplained().id();
    }

    /** Returns a one-sentence summary, without the reasons. */
    String summary() {
        return "no order of the operations on key " + contradiction.part() + " explains the result of operation "
                + contradiction.unexplained().id();
    }

    /** Returns a label such as {@code get k0 → "a"}. */
    static String label(LoggedOperation logged) {
        String request = OperationText.of(logged.operation());
        Outcome outcome = logged.outcome();
        if (outcome == null) {
            return request + " (no response)";
        } else if (logged.operation() instanceof KeyValueOperation.CompareAndSet) {
            return request + (outcome.applied() ? " → applied" : " → not applied") + ", found "
                    + OperationText.value(outcome.value());
        }
        return logged.operation().isReadOnly() || outcome.value() != null
                ? request + " → " + OperationText.value(outcome.value())
                : request;
    }

    /** Explains why no linearization exists: first the real-time order constraints, then the contradicted result. */
    List<String> reasons() {
        List<String> reasons = new ArrayList<>();
        List<LoggedOperation> shown = shown();
        for (LoggedOperation first : shown) {
            shown.stream()
                    .filter(second -> first.precedes(second)
                            && (core.contains(first) || core.contains(second))
                            && shown.stream().noneMatch(other -> first.precedes(other) && other.precedes(second)))
                    .forEach(second -> reasons.add(
                            "operation " + first.id() + " completed before operation " + second.id() + " was invoked"));
        }
        String words = contradiction.words(entry -> "operation " + entry.id());
        reasons.add("operation " + contradiction.unexplained().id() + " cannot be placed: "
                + (words.isEmpty() ? "no order that respects real time gives it its result" : words));
        sizeMismatch().ifPresent(reasons::add);
        return reasons;
    }

    /** Labels omit the padding of values, so a truncated value looks like the one that was written. */
    private Optional<String> sizeMismatch() {
        Outcome result = contradiction.unexplained().result();
        Value read = result == null ? null : result.value();
        for (LoggedOperation write : operations) {
            Value written = write.operation() instanceof KeyValueOperation.Put put
                    ? put.value()
                    : write.operation() instanceof KeyValueOperation.Append append ? append.value() : null;
            if (read != null && written != null && written.text().equals(read.text()) && !written.equals(read)) {
                return Optional.of("the value read has " + read.sizeBytes() + " bytes with its padding, but operation "
                        + write.id() + " wrote " + written.sizeBytes());
            }
        }
        return Optional.empty();
    }

    /** Returns one line per operation, with a bar whose ends are in time order, followed by the reasons. */
    List<String> timeline() {
        List<LoggedOperation> shown = shown();
        List<Long> times = shown.stream()
                .flatMap(operation -> Stream.of(operation.invokedNanos(), operation.completedNanos()))
                .distinct()
                .sorted()
                .toList();
        int step = Math.max(2, TIMELINE_COLUMNS / times.size());
        Function<LoggedOperation, String> name = operation -> "client " + operation.client();
        Function<LoggedOperation, String> id = operation -> "operation " + operation.id();
        Function<LoggedOperation, String> bar = operation -> bar(operation, times, step);
        List<String> lines = new ArrayList<>();
        lines.add("conflicting operations (bars show order, not duration):");
        for (LoggedOperation operation : shown) {
            lines.add((isUnexplained(operation) ? "✗ " : "  ")
                    + cell(operation, name)
                    + cell(operation, id)
                    + cell(operation, bar)
                    + cell(operation, Conflict::label)
                    + interval(operation));
        }
        if (shown.size() < operations.size()) {
            lines.add("  and " + NumberFormats.counted(operations.size() - shown.size(), "earlier write")
                    + " that these observe");
        }
        lines.add("no order exists:");
        reasons().forEach(reason -> lines.add("  " + reason));
        return lines;
    }

    private String cell(LoggedOperation operation, Function<LoggedOperation, String> column) {
        int width = shown().stream().map(column).mapToInt(String::length).max().orElseThrow();
        String text = column.apply(operation);
        return text + " ".repeat(width - text.length() + 2);
    }

    private static String bar(LoggedOperation operation, List<Long> times, int step) {
        int from = step * times.indexOf(operation.invokedNanos());
        int to = step * times.indexOf(operation.completedNanos());
        String end = operation.response() == null ? ">" : "|";
        return " ".repeat(from) + (to == from ? "" : "|" + "-".repeat(to - from - 1)) + end;
    }

    private static String interval(LoggedOperation operation) {
        String from = DurationText.formatNanos(operation.invokedNanos());
        return operation.response() == null
                ? "from " + from
                : from + " to " + DurationText.formatNanos(operation.completedNanos());
    }
}
