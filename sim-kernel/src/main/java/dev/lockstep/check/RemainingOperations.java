package dev.lockstep.check;

import java.util.Arrays;
import java.util.BitSet;

/**
 * The successful operations that are not yet linearized. Removal and LIFO reinsertion take constant time, as with
 * dancing links.
 */
final class RemainingOperations {

    private final History<?, ?> history;
    /** History positions in invocation order. */
    private final int[] positions;
    // a circular doubly linked list of the remaining operations; the last index is the sentinel
    private final int[] previous;
    private final int[] next;
    private final BitSet placed = new BitSet();

    RemainingOperations(History<?, ?> history, int[] positions) {
        this.history = history;
        this.positions = positions;
        int end = positions.length;
        previous = new int[end + 1];
        next = new int[end + 1];
        for (int i = 0; i <= end; i++) {
            previous[i] = i == 0 ? end : i - 1;
            next[i] = i == end ? 0 : i + 1;
        }
    }

    boolean isEmpty() {
        return next[positions.length] == positions.length;
    }

    /** Returns the history position of an operation. */
    int position(int operation) {
        return positions[operation];
    }

    void place(int operation) {
        next[previous[operation]] = next[operation];
        previous[next[operation]] = previous[operation];
        placed.set(operation);
    }

    /** Reinserts the most recently removed operation. */
    void reinsert(int operation) {
        next[previous[operation]] = operation;
        previous[next[operation]] = operation;
        placed.clear(operation);
    }

    /**
     * Returns the operations that may come next, sorted by completion time. Each was invoked before any remaining
     * operation completed.
     *
     * @param earlier the candidates before the latest placement, or none. They are already sorted, so extending them
     *     takes linear time even with hundreds of concurrent operations
     */
    int[] candidates(int[] earlier) {
        int end = positions.length;
        int[] found = new int[earlier.length + 8];
        int count = 0;
        int last = -1;
        for (int operation : earlier) {
            if (!placed.get(operation)) {
                found[count++] = operation;
                last = Math.max(last, operation);
            }
        }
        long firstEndNanos = count == 0 ? Long.MAX_VALUE : history.completedNanos(positions[found[0]]);
        for (int operation = next[count == 0 ? end : last];
                operation != end && history.invokedNanos(positions[operation]) <= firstEndNanos;
                operation = next[operation]) {
            if (count == found.length) {
                found = Arrays.copyOf(found, 2 * count);
            }
            found[count++] = operation;
            firstEndNanos = Math.min(firstEndNanos, history.completedNanos(positions[operation]));
        }
        sortByEnd(found, count);
        return Arrays.copyOf(found, count);
    }

    /** Sorts by completion time, because the operation that completes first is the most constrained. */
    private void sortByEnd(int[] operations, int count) {
        for (int i = 1; i < count; i++) {
            int operation = operations[i];
            long endNanos = history.completedNanos(positions[operation]);
            int place = i;
            while (place > 0 && history.completedNanos(positions[operations[place - 1]]) > endNanos) {
                operations[place] = operations[place - 1];
                place--;
            }
            operations[place] = operation;
        }
    }

    /** Returns the candidate that completed first. The array must not be empty. */
    int firstToComplete(int[] candidates) {
        return candidates[0];
    }

    /**
     * Returns the set of linearized operations. Operations are linearized almost in order, so a few bits after the
     * first remaining one encode the set.
     */
    Placed placed() {
        int gap = next[positions.length];
        return new Placed(gap, placed.get(gap, Math.max(gap, placed.length())));
    }

    /** A set of operations: all those before the gap, and a subset of those after it. */
    record Placed(int gap, BitSet afterGap) {}
}
