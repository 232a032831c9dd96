package dev.lockstep.machine;

import dev.lockstep.host.TriggerPoint;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import java.util.function.LongUnaryOperator;

/** The services that simulated storage needs from the host that runs the node's callbacks. */
public interface StorageHost {

    /** Returns the true time at which the current callback began, in nanoseconds since the start of the run. */
    long startNanos();

    /** Returns the true time that the current callback has reached. */
    long instantNanos();

    /** Extends the current callback until at least the given time. */
    void blockUntil(long timeNanos);

    /**
     * Delivers a message from the node to itself at the given time, or as soon afterwards as the node can handle it.
     */
    void deliverToSelf(long atNanos, Message message);

    /** Called after the node has put or appended a value. */
    @Internal
    default void wrote(Object value) {}

    /** Called after the node has performed an operation that stores no value. */
    @Internal
    default void performed(TriggerPoint point, String operation) {}

    /** Called when a fault has changed, with a function from the old to the new completion time of each sync. */
    @Internal
    default void syncsMoved(int node, LongUnaryOperator newTime) {}
}
