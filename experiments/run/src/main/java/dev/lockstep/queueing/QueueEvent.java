package dev.lockstep.queueing;

import dev.lockstep.node.ProtocolEvent;

/** An event that a queue publishes to observers. */
public sealed interface QueueEvent extends ProtocolEvent {

    /**
     * An operation leaves the queue and its service begins.
     *
     * @param operationId the id of the operation
     * @param serviceNanos its service time
     */
    record ServiceBegan(long operationId, long serviceNanos) implements QueueEvent {}
}
