package dev.lockstep.gossip;

import dev.lockstep.node.DiagnosticEvent;
import dev.lockstep.node.Internal;

/** An event that only a fault can explain, provided that timeouts exceed the round-trip time. */
@Internal
public enum FaultSymptom implements DiagnosticEvent {
    /** A client received no response for a whole timeout. */
    CLIENT_TIMEOUT,
    /** A SWIM member received no response to a direct ping. */
    PING_TIMEOUT,
    /** A broadcast node dropped a neighbour that had been silent. */
    NEIGHBOUR_TIMEOUT
}
