package dev.lockstep.pbft;

import dev.lockstep.node.DiagnosticEvent;
import dev.lockstep.node.Internal;
import dev.lockstep.pbft.ViewMessage.ViewChange;

/** A replica accepted the signature and the proofs of a view-change message. */
@Internal
public record ViewChangeVerified(ViewChange message) implements DiagnosticEvent {

    @Override
    public String toString() {
        return "ViewChangeVerified[view=" + message.view() + ", sender=" + message.replica() + "]";
    }
}
