package dev.lockstep.host;

import dev.lockstep.node.Internal;

/** Is called at every {@link TriggerPoint} of a run, on the dispatching thread. Listening does not change the run. */
@Internal
@FunctionalInterface
public interface TriggerListener {

    /** The peer of a point that is not about a message to or from another node. */
    int NO_PEER = -1;

    /**
     * A node has reached a point. It may be in the middle of a callback, so use {@link Host#followUp} to act on it.
     *
     * @param type as {@link TriggerPoint} describes it
     * @param subject the event, message, timer or value; the name of a storage operation that has none
     * @param peer the other end of the message, or {@link #NO_PEER}
     */
    void reached(TriggerPoint point, String type, Object subject, int node, int peer, long timeNanos);
}
