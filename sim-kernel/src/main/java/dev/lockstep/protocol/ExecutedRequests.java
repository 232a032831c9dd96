package dev.lockstep.protocol;

import dev.lockstep.node.Internal;
import dev.lockstep.random.Mix;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A helper for implementing {@link ExecutionOrder}. It suits protocols whose replicas identify a request by its client
 * and two numbers, such as a session id and a sequence number, while only the client knows the operation id. The
 * execution and the response may be recorded in either order. Uses about 50 bytes per operation.
 */
public final class ExecutedRequests {

    private static final int INITIAL_CAPACITY = 2;

    // executed requests, in execution order
    private int size;
    private long[] requests = new long[INITIAL_CAPACITY];
    private int[] clients = new int[INITIAL_CAPACITY];
    private @Nullable Operation[] operations = new Operation[INITIAL_CAPACITY];

    /**
     * An open-addressing table from the hashes of answered requests to their operation ids. The load factor is at most
     * 0.5.
     */
    private long[] answered = new long[2 * INITIAL_CAPACITY];

    private long[] operationIds = new long[2 * INITIAL_CAPACITY];
    private int answeredCount;

    /** Creates an empty execution order. */
    public ExecutedRequests() {}

    /** Appends a request to the execution order. Read-only operations are ignored. */
    public void executed(int client, long first, long second, Operation operation) {
        if (operation.isReadOnly()) {
            return;
        }
        if (size == requests.length) {
            requests = Arrays.copyOf(requests, 2 * size);
            clients = Arrays.copyOf(clients, 2 * size);
            operations = Arrays.copyOf(operations, 2 * size);
        }
        requests[size] = requestHash(client, first, second);
        clients[size] = client;
        operations[size] = operation;
        size++;
    }

    /** Records that a client received the response to the request that it sent for the given operation. */
    public void answered(long operationId, int client, long first, long second) {
        if (2 * (answeredCount + 1) > answered.length) {
            rehash(2 * answered.length, id -> true);
        }
        long requestHash = requestHash(client, first, second);
        int slot = slot(requestHash);
        answeredCount += answered[slot] == 0 ? 1 : 0;
        answered[slot] = requestHash;
        operationIds[slot] = operationId;
    }

    /** Reports the executed operations to the listener, in order. */
    public void tell(ExecutionOrder.Listener listener) {
        for (int i = 0; i < size; i++) {
            int slot = slot(requests[i]);
            Operation operation = Objects.requireNonNull(operations[i]);
            if (answered[slot] != 0) {
                listener.answered(operationIds[slot], clients[i], operation);
            } else {
                listener.unanswered(clients[i], operation);
            }
        }
    }

    /** Discards the answered operations whose ids are no longer needed; see {@link ExecutionOrder#retainOnly}. */
    public void retainOnly(LongPredicate isNeeded) {
        int count = 0;
        for (int i = 0; i < size; i++) {
            int slot = slot(requests[i]);
            if (answered[slot] == 0 || isNeeded.test(operationIds[slot])) {
                requests[count] = requests[i];
                clients[count] = clients[i];
                operations[count++] = operations[i];
            }
        }
        truncate(count);
        rehash(answered.length, isNeeded);
    }

    /** Returns the number of executed requests that are retained. */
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

    /**
     * Hashes a request to a non-zero value. A collision is very unlikely, and could only make the reported order wrong.
     */
    private static long requestHash(int client, long first, long second) {
        return Mix.mix(Mix.mix(client, first), second) | 1;
    }

    private int slot(long requestHash) {
        int slot = (int) (requestHash >>> 32) & (answered.length - 1);
        while (answered[slot] != 0 && answered[slot] != requestHash) {
            slot = (slot + 1) & (answered.length - 1);
        }
        return slot;
    }

    private void rehash(int capacity, LongPredicate isNeeded) {
        long[] oldHashes = answered;
        long[] oldIds = operationIds;
        answered = new long[capacity];
        operationIds = new long[capacity];
        answeredCount = 0;
        for (int i = 0; i < oldHashes.length; i++) {
            if (oldHashes[i] != 0 && isNeeded.test(oldIds[i])) {
                answeredCount++;
                int slot = slot(oldHashes[i]);
                answered[slot] = oldHashes[i];
                operationIds[slot] = oldIds[i];
            }
        }
    }
}
