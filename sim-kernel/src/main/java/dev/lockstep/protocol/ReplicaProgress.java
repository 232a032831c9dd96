package dev.lockstep.protocol;

import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;

/** An event that reports how far a replica's state machine is in the replicated log. Replica lag derives from these. */
@Internal
public interface ReplicaProgress extends ProtocolEvent {

    /** Returns the position of the last entry that the state machine now reflects. */
    @Internal
    long appliedPosition();

    /**
     * The replica reached a position without applying entries, as by loading a snapshot. The position may be that of an
     * internal entry, which no replica reports as applied.
     */
    @Internal
    interface Restored extends ReplicaProgress {}

    /** An event that reports which replicas are members, and so are expected to follow the log. */
    @Internal
    interface Members extends ProtocolEvent {

        @Internal
        boolean hasMember(int replica);
    }
}
