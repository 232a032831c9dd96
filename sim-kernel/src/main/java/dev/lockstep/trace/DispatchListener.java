package dev.lockstep.trace;

import dev.lockstep.host.DropReason;
import dev.lockstep.node.Message;

/** Is told of each event that a simulation dispatches, just before it is. */
@FunctionalInterface
public interface DispatchListener {

    /** Takes note of an event. */
    void dispatched(Dispatch dispatch);

    /**
     * Takes note of the arrival of a message at a node that is up. It is dispatched now, or when the node is free again.
     *
     * @param timeNanos true time since the run began
     */
    default void arrived(long timeNanos, int from, int to, Message message) {}

    /**
     * Takes note that a message, or one copy of it, is on its way.
     *
     * @param sentNanos when it left its sender
     * @param arrivesNanos when it will arrive
     * @param cause number of the event during which it was sent
     */
    default void sent(long sentNanos, long arrivesNanos, int from, int to, Message message, long cause) {}

    /**
     * Takes note that an in-order link holds a message back for retransmission. It is reported as {@link #sent} or {@link #lost} later,
     * unless the run ends first.
     */
    default void held(long sentNanos, int from, int to, Message message) {}

    /**
     * Takes note that a message, or one copy of it, will not arrive.
     *
     * @param sentNanos when it left its sender
     * @param cause number of the event during which it was sent
     */
    default void lost(long sentNanos, int from, int to, Message message, DropReason reason, long cause) {}
}
