package dev.lockstep.queueing;

import dev.lockstep.node.ContentHash;
import dev.lockstep.node.Message;

/** The messages between clients, the dispatcher and servers. */
sealed interface QueueMessage extends Message {

    /** Returns the id of the operation that this message belongs to. */
    long operationId();

    @Override
    default int sizeBytes() {
        return Long.BYTES;
    }

    /** A client's request for service. */
    record Request(long operationId) implements QueueMessage {

        @Override
        public long contentHash() {
            return ContentHash.of("request").add(operationId).value();
        }
    }

    /** An operation and its service time, sent by the dispatcher to a server. */
    record Job(long operationId, int client, long serviceNanos) implements QueueMessage {

        @Override
        public long contentHash() {
            return ContentHash.of("job")
                    .add(operationId)
                    .add(client)
                    .add(serviceNanos)
                    .value();
        }
    }

    /** A server's response to a completed operation. */
    record Served(long operationId) implements QueueMessage {

        @Override
        public long contentHash() {
            return ContentHash.of("served").add(operationId).value();
        }
    }

    /** The rejection of an operation because the system is full. */
    record TurnedAway(long operationId) implements QueueMessage {

        @Override
        public long contentHash() {
            return ContentHash.of("turned away").add(operationId).value();
        }
    }
}
