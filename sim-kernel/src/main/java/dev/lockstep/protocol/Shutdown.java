package dev.lockstep.protocol;

import dev.lockstep.node.ContentHash;
import dev.lockstep.node.Message;
import dev.lockstep.node.ProtocolEvent;

/**
 * Asks a node to stop gracefully, as SIGTERM does. It comes from the environment, and only to the replicas of a protocol that
 * {@linkplain Protocol#stopsGracefully supports it}. The node emits {@link Ready} when its process may end.
 */
public record Shutdown() implements Message {
    /** A node has finished what it does before it exits, such as transferring its leadership. */
    public record Ready() implements ProtocolEvent {}

    @Override
    public int sizeBytes() {
        return 0;
    }

    @Override
    public long contentHash() {
        return ContentHash.hash("shutdown");
    }
}
