package dev.lockstep.measure.window;

import dev.lockstep.protocol.OperationTable;

/** The client and start time of an operation in flight. */
final class Invocation extends OperationTable.Row {

    final int client;
    final long invokedNanos;

    Invocation(long operationId, int client, long invokedNanos) {
        super(operationId);
        this.client = client;
        this.invokedNanos = invokedNanos;
    }
}
