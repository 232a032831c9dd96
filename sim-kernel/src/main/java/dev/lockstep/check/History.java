package dev.lockstep.check;

import dev.lockstep.node.Internal;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Invocations and completions as clients saw them, the input of checkers of linearizability (Herlihy and Wing, 1990).
 * Operations keep the order of their invocation. An operation takes about 50 bytes, beside what was asked for and given.
 *
 * @param <O> what clients ask for
 * @param <R> what they get
 */
public final class History<O, R> {

    private static final Completion[] COMPLETIONS = Completion.values();
    private static final int FIRST_CAPACITY = 16;

    // by position, in the order of invocation
    private int size;
    private long[] ids = new long[FIRST_CAPACITY];
    private int[] clients = new int[FIRST_CAPACITY];
    private Object[] operations = new Object[FIRST_CAPACITY];
    private long[] invokedNanos = new long[FIRST_CAPACITY];
    private byte[] completions = new byte[FIRST_CAPACITY];
    private @Nullable Object[] results = new Object[FIRST_CAPACITY];
    private long[] completedNanos = new long[FIRST_CAPACITY];
    /** Positions by id, plus one; 0 where there is none. Open addressing, at most half full. */
    private int[] places = new int[4 * FIRST_CAPACITY];

    /** How an operation ended. */
    public enum Completion {
        /** It has not. */
        PENDING,
        /** It took place. */
        OK,
        /** It did not take place and never will. */
        FAILED,
        /** The client does not know: it may have taken place, or still may. */
        UNKNOWN
    }

    /**
     * One operation.
     *
     * @param id unique in the run
     * @param client the node that invoked it
     * @param operation what was asked for
     * @param invokedNanos when
     * @param completion how it ended
     * @param result what it gave; null unless it took place
     * @param completedNanos when it ended; {@link Long#MAX_VALUE} while it is pending or unknown, because it may take
     *     effect at any later time
     */
    public record Entry<O, R>(
            long id,
            int client,
            O operation,
            long invokedNanos,
            Completion completion,
            @Nullable R result,
            long completedNanos) {}

    /**
     * A client invokes an operation.
     *
     * @throws IllegalArgumentException if the id was used before
     */
    public void invoke(long id, int client, long timeNanos, O operation) {
        if (find(id) >= 0) {
            throw new IllegalArgumentException("id=" + id + " must not be used twice");
        }
        if (size == ids.length) {
            grow();
        }
        ids[size] = id;
        clients[size] = client;
        operations[size] = operation;
        invokedNanos[size] = timeNanos;
        completedNanos[size] = Long.MAX_VALUE;
        places[place(id)] = ++size;
    }

    /** An operation took place. Throws as {@link #unknown}. */
    public void ok(long id, long timeNanos, R result) {
        complete(id, Completion.OK, result, timeNanos);
    }

    /** An operation did not take place. Throws as {@link #unknown}. */
    public void fail(long id, long timeNanos) {
        complete(id, Completion.FAILED, null, timeNanos);
    }

    /**
     * A client gave up on an operation.
     *
     * @throws IllegalArgumentException if the operation was not invoked or has completed
     */
    public void unknown(long id) {
        complete(id, Completion.UNKNOWN, null, Long.MAX_VALUE);
    }

    /** The operations in the order of their invocation, as they are now. */
    public List<Entry<O, R>> entries() {
        return new Entries();
    }

    /** Whether the history has an operation of this id. */
    @Internal
    public boolean contains(long id) {
        return find(id) >= 0;
    }

    /** Removes all other operations. */
    @Internal
    public void retainOnly(Predicate<Entry<O, R>> isNeeded) {
        int count = 0;
        for (int position = 0; position < size; position++) {
            if (isNeeded.test(entry(position))) {
                ids[count] = ids[position];
                clients[count] = clients[position];
                operations[count] = operations[position];
                invokedNanos[count] = invokedNanos[position];
                completions[count] = completions[position];
                results[count] = results[position];
                completedNanos[count++] = completedNanos[position];
            }
        }
        Arrays.fill(operations, count, size, null);
        Arrays.fill(results, count, size, null);
        Arrays.fill(completions, count, size, (byte) Completion.PENDING.ordinal());
        size = count;
        Arrays.fill(places, 0);
        index();
    }

    int size() {
        return size;
    }

    /** The position of an operation, or -1 if there is none of this id. */
    int find(long id) {
        return places[place(id)] - 1;
    }

    Entry<O, R> entry(int position) {
        return new Entry<>(
                ids[position],
                clients[position],
                operation(position),
                invokedNanos[position],
                completion(position),
                result(position),
                completedNanos[position]);
    }

    @SuppressWarnings("unchecked") // only operations are put in
    O operation(int position) {
        return (O) operations[position];
    }

    @SuppressWarnings("unchecked") // only results are put in
    @Nullable
    R result(int position) {
        return (R) results[position];
    }

    Completion completion(int position) {
        return COMPLETIONS[completions[position]];
    }

    long invokedNanos(int position) {
        return invokedNanos[position];
    }

    long completedNanos(int position) {
        return completedNanos[position];
    }

    /** All positions by the time of invocation, which is nearly always their own order. */
    int[] byInvocation() {
        boolean inOrder = true;
        for (int position = 1; position < size; position++) {
            inOrder &= invokedNanos[position - 1] <= invokedNanos[position];
        }
        IntStream positions = IntStream.range(0, size);
        return inOrder
                ? positions.toArray()
                : positions
                        .boxed()
                        .sorted(Comparator.comparingLong(position -> invokedNanos[position]))
                        .mapToInt(Integer::intValue)
                        .toArray();
    }

    private void complete(long id, Completion completion, @Nullable R result, long timeNanos) {
        int position = find(id);
        if (position < 0) {
            throw new IllegalArgumentException("id=" + id + " must identify an invoked operation");
        }
        if (completion(position) != Completion.PENDING) {
            throw new IllegalArgumentException("id=" + id + " must be pending, but is " + completion(position));
        }
        completions[position] = (byte) completion.ordinal();
        results[position] = result;
        completedNanos[position] = timeNanos;
    }

    /** Where the position of an id is, or is to be. */
    private int place(long id) {
        int mask = places.length - 1;
        int place = (int) ((id * 0x9E3779B97F4A7C15L) >>> 32) & mask;
        while (places[place] != 0 && ids[places[place] - 1] != id) {
            place = (place + 1) & mask;
        }
        return place;
    }

    private void grow() {
        int capacity = Math.multiplyExact(2, size);
        ids = Arrays.copyOf(ids, capacity);
        clients = Arrays.copyOf(clients, capacity);
        operations = Arrays.copyOf(operations, capacity);
        invokedNanos = Arrays.copyOf(invokedNanos, capacity);
        completions = Arrays.copyOf(completions, capacity);
        results = Arrays.copyOf(results, capacity);
        completedNanos = Arrays.copyOf(completedNanos, capacity);
        places = new int[Math.multiplyExact(2, capacity)];
        index();
    }

    private void index() {
        for (int position = 0; position < size; position++) {
            places[place(ids[position])] = position + 1;
        }
    }

    /** Makes entries when they are asked for. */
    private final class Entries extends AbstractList<Entry<O, R>> {

        @Override
        public Entry<O, R> get(int position) {
            if (position >= size) {
                throw new IndexOutOfBoundsException("position=" + position + " must be below size=" + size);
            }
            return entry(position);
        }

        @Override
        public int size() {
            return size;
        }
    }
}
