package dev.lockstep.recorded;

import dev.lockstep.check.History;
import dev.lockstep.check.History.Completion;
import dev.lockstep.check.History.Entry;
import dev.lockstep.protocol.InitialRecords;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.KeyValueOperation.Append;
import dev.lockstep.protocol.KeyValueOperation.CompareAndSet;
import dev.lockstep.protocol.KeyValueOperation.Put;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Converts a run's history into invocation and completion lines in time order. A completion follows any invocation in
 * the same nanosecond, because the two operations are concurrent. A client with several operations in flight is mapped
 * to several processes, because a Jepsen process is sequential.
 */
final class HistoryLines {

    /** Receives the lines in order. */
    interface Sink {

        /**
         * Receives the next line.
         *
         * @param ended true for a completion, false for an invocation
         */
        void line(long index, long timeNanos, int process, boolean ended, Entry<Operation, Outcome> operation);
    }

    private static final int NO_CLIENT = -1;

    private final List<Entry<Operation, Outcome>> entries;
    private final Map<Integer, Deque<Integer>> idle = new TreeMap<>();
    private final int[] processes;
    private int processCount;
    private long index;

    HistoryLines(History<Operation, Outcome> history, InitialRecords records) {
        entries = initialWrites(history, records);
        entries.addAll(history.entries());
        processes = new int[entries.size()];
    }

    /**
     * Returns sequential writes before time 0 that give the keys in use their initial values, as
     * {@code check --initial} does.
     */
    private static List<Entry<Operation, Outcome>> initialWrites(
            History<Operation, Outcome> history, InitialRecords records) {
        Map<String, Value> initial = new LinkedHashMap<>();
        for (Entry<Operation, Outcome> entry : history.entries()) {
            initial.computeIfAbsent(key(entry.operation()), records::valueOf);
        }
        List<Entry<Operation, Outcome>> writes = new ArrayList<>();
        initial.forEach((key, value) -> {
            long nanos = 2L * (writes.size() - initial.size());
            writes.add(
                    new Entry<>(nanos, NO_CLIENT, new Put(key, value), nanos, Completion.OK, Outcome.DONE, nanos + 1));
        });
        return writes;
    }

    void writeTo(Sink sink) {
        Integer[] ends = new Integer[entries.size()];
        Arrays.setAll(ends, position -> position);
        Arrays.sort(
                ends, Comparator.comparingLong(position -> entries.get(position).completedNanos()));
        int ended = 0;
        long now = 0;
        for (int position = 0; position < ends.length; position++) {
            Entry<Operation, Outcome> begun = entries.get(position);
            while (entries.get(ends[ended]).completedNanos() < begun.invokedNanos()) {
                now = end(sink, ends[ended++], now);
            }
            Deque<Integer> free = idle.computeIfAbsent(begun.client(), client -> new ArrayDeque<>());
            processes[position] = free.isEmpty() ? processCount++ : free.pop();
            now = begun.invokedNanos();
            sink.line(index++, now, processes[position], false, begun);
        }
        while (ended < ends.length) {
            now = end(sink, ends[ended++], now);
        }
    }

    private long end(Sink sink, int position, long nowNanos) {
        Entry<Operation, Outcome> entry = entries.get(position);
        boolean isUnknown = entry.completion() == Completion.UNKNOWN;
        long time = isUnknown || entry.completion() == Completion.PENDING ? nowNanos : entry.completedNanos();
        if (entry.completion() != Completion.PENDING) {
            sink.line(index++, time, processes[position], true, entry);
        }
        if (!isUnknown) {
            idle.computeIfAbsent(entry.client(), client -> new ArrayDeque<>()).push(processes[position]);
        }
        return time;
    }

    /** Returns the Jepsen {@code :type} of a line. */
    static String type(Entry<Operation, Outcome> entry, boolean ended) {
        if (!ended) {
            return "invoke";
        } else if (entry.completion() == Completion.UNKNOWN) {
            return "info";
        }
        Outcome outcome = entry.result();
        return outcome != null && outcome.applied() ? "ok" : "fail";
    }

    /** Returns the Jepsen {@code :f} of an operation. */
    static String function(Operation operation) {
        return switch (operation.kind()) {
            case "get" -> "read";
            case "put" -> "write";
            case "compare-and-set" -> "cas";
            default -> operation.kind();
        };
    }

    /** Returns the Jepsen {@code :value} of a line: a string, a pair of strings, or null. */
    static @Nullable Object value(Entry<Operation, Outcome> entry, boolean ended) {
        Operation operation = entry.operation();
        switch (operation) {
            case Put put -> {
                return put.value().text();
            }
            case Append append -> {
                return append.value().text();
            }
            case CompareAndSet compareAndSet -> {
                List<@Nullable Object> pair = new ArrayList<>();
                pair.add(text(compareAndSet.expected()));
                pair.add(compareAndSet.update().text());
                return pair;
            }
            default -> {}
        }
        return ended ? found(entry) : null;
    }

    /** Returns the value that an operation observed, or null. */
    static @Nullable String found(Entry<Operation, Outcome> entry) {
        Outcome outcome = entry.result();
        return outcome == null ? null : text(outcome.value());
    }

    /** Returns the total length of the values read, which can far exceed the length of those written. */
    static long charactersRead(History<Operation, Outcome> history) {
        long characters = 0;
        for (Entry<Operation, Outcome> entry : history.entries()) {
            Outcome outcome = entry.result();
            Value value = outcome == null ? null : outcome.value();
            characters += value == null ? 0 : value.length();
        }
        return characters;
    }

    static String key(Operation operation) {
        return ((KeyValueOperation) operation).key();
    }

    private static @Nullable String text(@Nullable Value value) {
        return value == null ? null : value.text();
    }
}
