package dev.lockstep.raft;

import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;

/** A server has exceeded a limit in {@link GuardOptions} that it does not enforce. */
@Internal
public record LimitExceeded(Limit limit) implements ProtocolEvent {

    /** The limits that only a server can observe. */
    @Internal
    public enum Limit {
        /** {@link GuardOptions#maxQueuedMessages}. */
        MESSAGE_QUEUE,
        /** {@link GuardOptions#maxQueuedSnapshots}. */
        SNAPSHOT_QUEUE,
        /** A change has waited for an election timeout for a new voter to catch up. */
        CATCH_UP,
        /** {@link GuardOptions#maxApplyBacklog}, on the apply thread. */
        APPLY_QUEUE
    }
}
