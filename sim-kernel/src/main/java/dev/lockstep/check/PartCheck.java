package dev.lockstep.check;

import dev.lockstep.check.LinearizationSearch.End;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Decides one part of the state: by an order that is said to be right, by what the values tell, or by a search. */
final class PartCheck<O, R, S> {

    private final History<O, R> history;
    private final SequentialModel<O, R, S> model;
    private final PartOperations operations;
    private final int limit;
    private long looked;
    private boolean gaveUp;
    private Supplier<int[]> linearization = () -> new int[0];

    PartCheck(History<O, R> history, SequentialModel<O, R, S> model, PartOperations operations, int limit) {
        this.history = history;
        this.model = model;
        this.operations = operations;
        this.limit = limit;
    }

    /** How many configurations the search looked at. */
    long looked() {
        return looked;
    }

    /** Whether the search was too costly. */
    boolean gaveUp() {
        return gaveUp;
    }

    /** Positions in the history, in the order that proved the part linearizable; empty if none did. */
    int[] linearization() {
        return linearization.get();
    }

    /**
     * Whether the part is linearizable in the order that somebody names.
     *
     * @param ranks by position in the history: the place in that order, or 0
     */
    boolean isProvenBy(int @Nullable [] ranks) {
        if (ranks == null) {
            return false;
        }
        int[] unknown = operations.unknown();
        int[] writes = operations.writes();
        long[] placed = new long[writes.length + unknown.length];
        int count = 0;
        for (int position : writes) {
            // what has no place is tried behind all others, in the order of invocation
            long rank = ranks[position] == 0 ? Integer.MAX_VALUE : ranks[position];
            placed[count++] = (rank << Integer.SIZE) + position;
        }
        for (int position : unknown) {
            if (ranks[position] != 0) {
                placed[count++] = ((long) ranks[position] << Integer.SIZE) + position;
            }
        }
        Arrays.sort(placed, 0, count);
        int[] order = new int[count];
        for (int i = 0; i < count; i++) {
            order[i] = (int) placed[i];
        }
        return explains(order);
    }

    private boolean explains(int[] order) {
        WitnessReplay<O, R, S> replay = new WitnessReplay<>(history, model, order, operations.reads());
        boolean succeeds = replay.succeeds(operations.part());
        if (succeeds) {
            linearization = replay::linearization;
        }
        return succeeds;
    }

    /** Returns what contradicts, or null if the part is linearizable, or too costly to decide. */
    @Nullable
    Contradiction<O, R> decide() {
        int[] known = operations.known();
        int[] unknown = operations.unknown();
        if (model instanceof ValueModel<O, R, S> values) {
            Contradiction<O, R> found = new ValueIntervals<>(history, values, operations.part()).find(known, unknown);
            if (found != null) {
                return found;
            }
            AnsweredOrder<O, R, S> order = new AnsweredOrder<>(history, values, operations);
            int[] writes = order.writes();
            if (writes != null) {
                return explains(writes) ? null : order.contradiction();
            }
        }
        LinearizationSearch<O, R, S> search =
                new LinearizationSearch<>(history, narrowed(known, unknown), known, unknown, limit);
        End end = search.run(operations.part());
        looked = search.looked();
        gaveUp = end == End.GAVE_UP;
        if (end == End.ORDERED) {
            linearization = search::linearization;
        }
        return end == End.IMPOSSIBLE
                ? new Contradiction<>(operations.part(), history.entry(search.unexplained()), "", List.of())
                : null;
    }

    private SequentialModel<O, R, S> narrowed(int[] known, int[] unknown) {
        List<O> asked = new ArrayList<>(known.length + unknown.length);
        List<@Nullable R> results = new ArrayList<>(known.length + unknown.length);
        for (int position : known) {
            asked.add(history.operation(position));
            results.add(history.result(position));
        }
        for (int position : unknown) {
            asked.add(history.operation(position));
            results.add(null);
        }
        return model.narrowedTo(asked, results);
    }
}
