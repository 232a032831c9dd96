package dev.lockstep.measure.waits;

import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.OperationKind;
import org.jspecify.annotations.Nullable;

/** A request of a client, which has its id within its group. */
public record SentRequest(
        int client, long id, Operation operation, @Nullable OperationKind kind, long sentNanos) {

    SentRequest(int client, AwaitedOperation request) {
        this(client, request.id(), request.request, request.kind(), request.startNanos);
    }

    /** Describes the request, such as {@code a put of k7 by client 4}. */
    String text() {
        String key = operation instanceof KeyValueOperation keyed ? " of " + keyed.key() : "";
        return (kind == OperationKind.APPEND ? "an " : "a ") + operation.kind() + key + " by client " + client;
    }
}
