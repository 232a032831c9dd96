package dev.lockstep.protocol;

import dev.lockstep.node.Internal;
import dev.lockstep.random.Mix;
import java.util.Arrays;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The order of operations for protocols whose replicas know a request by its client and two numbers, such as session and
 * sequence, and whose clients know which operation that is. Either may be noted first. About 50 bytes for an operation.
 */
public final class ExecutedRequests {

    private static final int FIRST_CAPACITY = 64;

    // in the order of execution
    private int size;
    private long[] requests = new long[FIRST_CAPACITY];
    private int[] clients = new int[FIRST_CAPACITY];
    private @Nullable Operation[] operations = new Operation[FIRST_CAPACITY];

    /** Marks of the requests that were answered, and the numbers of their operations; open addressing, half full at most. */
    private long[] answered = new long[2 * FIRST_CAPACITY];

    private long[] operationIds = new long[2 * FIRST_CAPACITY];
    private int answers;

    /** Nothing was executed yet. */
    public ExecutedRequests() {}

    /** A request was executed, behind all that were noted before. One that only reads is passed over. */
    public void executed(int client, long first, long second, Operation operation) {
        if (operation.isReadOnly()) {
            return;
        }
        if (size == requests.length) {
            requests = Arrays.copyOf(requests, 2 * size);
            clients = Arrays.copyOf(clients, 2 * size);
            operations = Arrays.copyOf(operations, 2 * size);
        }
        requests[size] = mark(client, first, second);
        clients[size] = client;
        operations[size] = operation;
        size++;
    }

    /** A client got the answer to a request, which it had sent for this operation. */
    public void answered(long operationId, int client, long first, long second) {
        if (2 * (answers + 1) > answered.length) {
            rehash(2 * answered.length, id -> true);
        }
        long mark = mark(client, first, second);
        int place = place(mark);
        answers += answered[place] == 0 ? 1 : 0;
        answered[place] = mark;
        operationIds[place] = operationId;
    }

    /** Tells the operations in their order. */
    public void tell(ExecutionOrder.Listener listener) {
        for (int i = 0; i < size; i++) {
            int place = place(requests[i]);
            Operation operation = operations[i];
            if (answered[place] != 0) {
                listener.answered(operationIds[place]);
            } else if (operation != null) {
                listener.unanswered(clients[i], operation);
            }
        }
    }

    /** Forgets the answered operations whose ids are not needed: see {@link ExecutionOrder#retainOnly}. */
    public void retainOnly(LongPredicate isNeeded) {
        int count = 0;
        for (int i = 0; i < size; i++) {
            int place = place(requests[i]);
            if (answered[place] == 0 || isNeeded.test(operationIds[place])) {
                requests[count] = requests[i];
                clients[count] = clients[i];
                operations[count++] = operations[i];
            }
        }
        truncate(count);
        rehash(answered.length, isNeeded);
    }

    /** The number of executed requests that are retained. */
    @Internal
    public int size() {
        return size;
    }

    /** Retracts all executed requests after the first {@code count}. */
    @Internal
    public void truncate(int count) {
        Arrays.fill(operations, count, size, null);
        size = count;
    }

    /** Two requests with the same mark are next to impossible, and would make the order wrong and nothing else. */
    private static long mark(int client, long first, long second) {
        return Mix.mix(Mix.mix(client, first), second) | 1;
    }

    private int place(long mark) {
        int place = (int) (mark >>> 32) & (answered.length - 1);
        while (answered[place] != 0 && answered[place] != mark) {
            place = (place + 1) & (answered.length - 1);
        }
        return place;
    }

    private void rehash(int capacity, LongPredicate isNeeded) {
        long[] oldMarks = answered;
        long[] oldIds = operationIds;
        answered = new long[capacity];
        operationIds = new long[capacity];
        answers = 0;
        for (int i = 0; i < oldMarks.length; i++) {
            if (oldMarks[i] != 0 && isNeeded.test(oldIds[i])) {
                answers++;
                int place = place(oldMarks[i]);
                answered[place] = oldMarks[i];
                operationIds[place] = oldIds[i];
            }
        }
    }
}
