package dev.lockstep.protocol;

import dev.lockstep.node.Internal;
import dev.lockstep.protocol.KeyValueOperation.Append;
import dev.lockstep.protocol.KeyValueOperation.CompareAndSet;
import dev.lockstep.protocol.KeyValueOperation.Put;
import org.jspecify.annotations.Nullable;

/** Formats operations, values and outcomes, so that they read the same in violations and causal traces. */
@Internal
public final class OperationText {

    private static final int MAX_VALUE_LENGTH = 40;

    private OperationText() {}

    /** Returns text such as {@code put k1 "a"}, or the kind of an operation that is not a key-value operation. */
    public static String of(Operation operation) {
        if (!(operation instanceof KeyValueOperation keyed)) {
            return operation.kind();
        }
        String access = keyed.kind() + " " + keyed.key();
        return switch (keyed) {
            case Put put -> access + " " + value(put.value());
            case Append append -> access + " " + value(append.value());
            case CompareAndSet swap -> access + " " + value(swap.expected()) + " to " + value(swap.update());
            case KeyValueOperation.Get _, KeyValueOperation.Delete _ -> access;
        };
    }

    /**
     * Adds the origin to the text of a command, as in {@code put k1 "a" (operation 7 of client 3)}.
     *
     * @param operationId negative if it is unknown
     * @param client the client's node id
     */
    public static String withOrigin(String command, long operationId, int client) {
        return command + " (" + (operationId < 0 ? "from" : "operation " + operationId + " of") + " client " + client
                + ")";
    }

    /** Quotes a value. A long value is truncated at the front, because its end shows the latest appends. */
    public static String value(@Nullable Value value) {
        if (value == null) {
            return "nothing";
        }
        String text = value.text();
        int excess = text.length() - MAX_VALUE_LENGTH;
        return "\"" + (excess > 0 ? "…" + text.substring(excess) : text) + "\"";
    }

    /** Returns a noun phrase for an outcome, such as {@code "a"} or {@code no value}. */
    public static String outcome(Outcome outcome) {
        return (outcome.value() == null ? "no value" : value(outcome.value()))
                + (outcome.applied() ? "" : " (not applied)");
    }
}
