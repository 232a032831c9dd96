package dev.lockstep.measure.window;

import dev.lockstep.protocol.OperationTable;

/** Maps in-flight operations to their invocation times. */
public final class PendingOperations {

    /** Returned by {@link #remove} for an unknown operation. Times are never negative. */
    public static final long ABSENT = -1;

    private final OperationTable<Start> table = new OperationTable<>();

    private static final class Start extends OperationTable.Row {
        final long timeNanos;

        Start(long operationId, long timeNanos) {
            super(operationId);
            this.timeNanos = timeNanos;
        }
    }

    /** Creates an empty map. */
    public PendingOperations() {}

    /** Adds an operation, which must not already be present. The time must not be negative. */
    public void add(long operationId, long timeNanos) {
        table.put(new Start(operationId, timeNanos));
    }

    /** Removes an operation and returns its time, or {@link #ABSENT}. */
    public long remove(long operationId) {
        Start start = table.remove(operationId);
        return start == null ? ABSENT : start.timeNanos;
    }
}
