package dev.lockstep.measure;

import dev.lockstep.measure.linearizability.LinearizabilityProof;
import dev.lockstep.measure.waits.AwaitedOperation;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.OperationTable;
import org.jspecify.annotations.Nullable;

/** An invoked operation, as the metrics and checks of a run share it. A check keeps its state per operation here. */
@Internal
public final class TrackedOperation extends AwaitedOperation {

    /** The node that invoked the operation, as the owner of the table numbers it. */
    public final int node;

    /** Whether another operation with this id was in flight at the invocation. */
    public boolean isDuplicate;

    /** Null unless a proof is following the operation. */
    public LinearizabilityProof.@Nullable Pending inProof;

    private TrackedOperation(long timeNanos, int node, ClientEvent.Invoked invoked) {
        super(timeNanos, invoked);
        this.node = node;
    }

    /** Adds an operation to a table, and returns it. */
    static TrackedOperation addTo(
            OperationTable<TrackedOperation> table, long timeNanos, int node, ClientEvent.Invoked invoked) {
        TrackedOperation operation = new TrackedOperation(timeNanos, node, invoked);
        operation.isDuplicate = table.put(operation) != null;
        return operation;
    }
}
