package dev.lockstep.network;

import dev.lockstep.host.Postponed;

/** A directed stream that holds messages back until an earlier one has been retransmitted. */
sealed interface HeldStream permits LossRecovery, LossRecovery.Stalled {

    /** Adds a message after its first pass through the link stages. */
    void add(Postponed message, Flight passed);

    /** Returns the complete state of the stream. */
    LossRecovery recovery();
}
