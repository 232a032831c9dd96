package dev.lockstep.measure;

import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.OperationTable;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the operation that a client event is about. A check that receives each event together with the metrics reads
 * {@linkplain OperationTracker#lookup their table}. Any other needs {@linkplain #withOwnTable its own}.
 */
@FunctionalInterface
@Internal
public interface OperationLookup {

    /**
     * Returns the operation that an event begins or ends, or null if it ends none that the group has in flight. Call this
     * once for each event of a client.
     */
    @Nullable
    TrackedOperation follow(long timeNanos, int node, ClientEvent event);

    /** Tests the concrete classes, because a failing {@code instanceof} on an interface is a linear search. */
    static boolean isClientEvent(ProtocolEvent event) {
        return event instanceof ClientEvent.Invoked
                || event instanceof ClientEvent.Succeeded
                || event instanceof ClientEvent.Failed
                || event instanceof ClientEvent.Abandoned;
    }

    /** Returns a lookup with its own table, which also finds these operations of another. */
    static OperationLookup continuing(List<TrackedOperation> pending) {
        Map<Long, TrackedOperation> earlier = new TreeMap<>();
        pending.forEach(operation -> earlier.put(operation.id(), operation));
        OperationLookup later = withOwnTable();
        return (timeNanos, node, event) -> {
            TrackedOperation operation = later.follow(timeNanos, node, event);
            return operation != null ? operation : earlier.remove(event.operationId());
        };
    }

    /** Returns a lookup that depends on no other observer. */
    static OperationLookup withOwnTable() {
        OperationTable<TrackedOperation> table = new OperationTable<>();
        return (timeNanos, node, event) -> event instanceof ClientEvent.Invoked invoked
                ? TrackedOperation.addTo(table, timeNanos, node, invoked)
                : table.remove(event.operationId());
    }
}
