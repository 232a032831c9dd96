package dev.lockstep.server;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Value;
import dev.lockstep.scenario.CheckStatus;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The writes to one key of a store that may apply them in any order, each at most once. A value is then the last
 * overwrite followed by some of the appends or, if nothing was overwritten, consists of appends alone. A compare-and-set
 * counts as a put, because its replica may not have seen the other writes.
 */
final class UnorderedWrites {

    /** Only appends that are prefixes of each other, which generated workloads do not have, need backtracking. */
    private static final int MAX_BACKTRACKS = 100_000;

    private static final Value EMPTY = Value.of("");

    private final List<Write> overwrites = new ArrayList<>();
    private final Multiset<Value> appends = LinkedHashMultiset.create();
    private final List<Write> acknowledgedAppends = new ArrayList<>();
    private final ListMultimap<String, Value> appendsByText = ArrayListMultimap.create();
    private final SortedSet<Integer> appendLengths = new TreeSet<>();
    /** The latest invocation of an acknowledged overwrite, or -1. */
    private long overwrittenNanos = -1;

    /** A position in a value: the piece that ends there, and the appends that may follow. */
    private record Step(Value piece, int length, long sizeBytes, Iterator<Value> next) {}

    /** A write must have taken effect if it is acknowledged, and otherwise may have. */
    record Write(KeyValueOperation operation, long invokedNanos, long acknowledgedNanos) {
        static Write invoked(KeyValueOperation operation, long timeNanos) {
            return new Write(operation, timeNanos, Long.MAX_VALUE);
        }

        Write acknowledged(long timeNanos) {
            return new Write(operation, invokedNanos, timeNanos);
        }

        boolean isAcknowledged() {
            return acknowledgedNanos < Long.MAX_VALUE;
        }
    }

    /** Adds a write. Acknowledged writes come in the order of their acknowledgements. */
    void add(Write timed) {
        KeyValueOperation write = timed.operation;
        boolean isAcknowledged = timed.isAcknowledged();
        if (write instanceof KeyValueOperation.Append append) {
            Value piece = append.value();
            if (appends.add(piece, 1) == 0) {
                appendsByText.put(piece.text(), piece);
                appendLengths.add(piece.length());
            }
            if (isAcknowledged) {
                acknowledgedAppends.add(timed);
            }
            return;
        }
        overwrites.add(timed);
        if (isAcknowledged) {
            overwrittenNanos = Math.max(overwrittenNanos, timed.invokedNanos);
        }
    }

    /** The acknowledged writes that a value may lack. */
    enum MayLack {
        /** Those that were invoked before its last overwrite was acknowledged. */
        EARLIER_WRITES,
        /** Any, if it has an overwrite that can be ordered after them. */
        OVERWRITTEN_WRITES,
        /** Any, because its replica lags. */
        ANY_WRITES
    }

    /**
     * Returns whether some order of the writes gives a value; undecided if the search reaches its limit.
     *
     * @param value null if the key is absent
     */
    CheckStatus explains(@Nullable Value value, MayLack mayLack) {
        CheckStatus best = explainsFrom(value, null, mayLack == MayLack.ANY_WRITES ? Long.MAX_VALUE : -1);
        for (int i = overwrites.size() - 1; i >= 0 && best != CheckStatus.PASSED; i--) {
            Write last = overwrites.get(i);
            CheckStatus status = explainsFrom(
                    value,
                    valueOf(last.operation),
                    mayLack == MayLack.EARLIER_WRITES ? last.acknowledgedNanos : Long.MAX_VALUE);
            best = status == CheckStatus.FAILED ? best : status;
        }
        return best;
    }

    /** Returns whether a value is a base followed by appends, with every acknowledged write invoked after a time. */
    private CheckStatus explainsFrom(@Nullable Value value, @Nullable Value base, long afterNanos) {
        if (overwrittenNanos > afterNanos
                || (base != null && (value == null || !value.text().startsWith(base.text())))) {
            return CheckStatus.FAILED;
        }
        Multiset<Value> required = LinkedHashMultiset.create();
        for (int i = acknowledgedAppends.size() - 1;
                i >= 0 && acknowledgedAppends.get(i).acknowledgedNanos > afterNanos;
                i--) {
            Write later = acknowledgedAppends.get(i);
            required.add(((KeyValueOperation.Append) later.operation).value(), later.invokedNanos > afterNanos ? 1 : 0);
        }
        if (value == null) {
            return required.isEmpty() ? CheckStatus.PASSED : CheckStatus.FAILED;
        }
        return parse(value, base, required);
    }

    private static @Nullable Value valueOf(KeyValueOperation overwrite) {
        if (overwrite instanceof KeyValueOperation.Put put) {
            return put.value();
        }
        return overwrite instanceof KeyValueOperation.CompareAndSet swap ? swap.update() : null;
    }

    /** Searches depth-first for appends that extend a put, or an absent key, to the value. */
    private CheckStatus parse(Value value, @Nullable Value put, Multiset<Value> required) {
        String text = value.text();
        Value base = put == null ? EMPTY : put;
        Multiset<Value> used = LinkedHashMultiset.create();
        Deque<Step> path = new ArrayDeque<>();
        path.push(new Step(base, base.length(), base.sizeBytes(), appendsAt(text, base.length())));
        int backtracks = 0;
        while (!path.isEmpty() && backtracks <= MAX_BACKTRACKS + appends.size()) {
            Step step = path.element();
            if (step.length == text.length()
                    && step.sizeBytes == value.sizeBytes()
                    && (put != null || !used.isEmpty())
                    && Multisets.containsOccurrences(used, required)) {
                return CheckStatus.PASSED;
            } else if (step.next.hasNext()) {
                Value piece = step.next.next();
                if (used.count(piece) < appends.count(piece)) {
                    used.add(piece);
                    int length = step.length + piece.length();
                    path.push(new Step(piece, length, step.sizeBytes + piece.sizeBytes(), appendsAt(text, length)));
                }
            } else {
                used.remove(path.pop().piece);
                backtracks++;
            }
        }
        return path.isEmpty() ? CheckStatus.FAILED : CheckStatus.UNDECIDED;
    }

    private Iterator<Value> appendsAt(String text, int index) {
        return appendLengths.headSet(text.length() - index + 1).stream()
                .flatMap(length -> appendsByText.get(text.substring(index, index + length)).stream())
                .toList()
                .iterator();
    }
}
