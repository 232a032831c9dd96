package dev.lockstep.host;

import dev.lockstep.node.Internal;

/**
 * A listener that is called at every {@link TriggerPoint} of a run, on the dispatching thread. Listening does not
 * change the run.
 */
@Internal
@FunctionalInterface
public interface TriggerListener {

    /** The peer of a point that does not involve a message to or from another node. */
    int NO_PEER = -1;

    /**
     * Called when a node reaches a trigger point. The node may be in the middle of a callback, so use
     * {@link Host#followUp} to act on it.
     *
     * @param type the type name, as documented in {@link TriggerPoint}
     * @param subject the event, message, timer or value; for a storage operation without a value, its name
     * @param peer the other endpoint of the message, or {@link #NO_PEER}
     */
    void reached(TriggerPoint point, String type, Object subject, int node, int peer, long timeNanos);

    /** Returns whether the listener may inject a fault at a point, so that nothing after it may be decided in advance. */
    default boolean mayIntervene() {
        return false;
    }
}
