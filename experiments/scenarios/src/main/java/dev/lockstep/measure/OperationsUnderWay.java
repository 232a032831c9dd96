package dev.lockstep.measure;

import dev.lockstep.protocol.Operation;
import java.util.Arrays;

/** The operations under way: what each asks for, and since when, without an object for each. */
final class OperationsUnderWay {

    /** What {@link #remove} returns for an operation that is not there. */
    static final int ABSENT = -1;

    private final PendingOperations places = new PendingOperations();
    private Operation[] operations = new Operation[64];
    private long[] startNanos = new long[64];
    private int[] clients = new int[64];
    private int[] free = new int[64];
    private int freeCount;
    private int used;

    /** Adds an operation that is not there. */
    void add(long operationId, int client, Operation operation, long timeNanos) {
        int place = freeCount > 0 ? free[--freeCount] : used++;
        if (place == operations.length) {
            operations = Arrays.copyOf(operations, 2 * place);
            startNanos = Arrays.copyOf(startNanos, 2 * place);
            clients = Arrays.copyOf(clients, 2 * place);
            free = Arrays.copyOf(free, 2 * place);
        }
        operations[place] = operation;
        startNanos[place] = timeNanos;
        clients[place] = client;
        places.add(operationId, place);
    }

    /** Takes an operation away, and returns the place where it can be looked at until the next one is added; or {@link #ABSENT}. */
    int remove(long operationId) {
        int place = (int) places.remove(operationId);
        if (place != ABSENT) {
            free[freeCount++] = place;
        }
        return place;
    }

    /** The places of all operations. */
    int[] places() {
        return places.times().mapToInt(Math::toIntExact).toArray();
    }

    /** The index of the client that invoked the operation at a place. */
    int client(int place) {
        return clients[place];
    }

    /** What the operation at a place asks for. */
    Operation operation(int place) {
        return operations[place];
    }

    /** When it was invoked. */
    long startNanos(int place) {
        return startNanos[place];
    }
}
