package dev.lockstep.gossip.broadcast;

import dev.lockstep.node.Timer;

/** The timers of a broadcast node. */
enum BroadcastTimer implements Timer {
    /** Sends keep-alives and repairs the active view. The first expiry also starts the join. */
    KEEP_ALIVE,
    /** Starts a passive view shuffle. */
    SHUFFLE,
    /** An announced message has not arrived within the graft timeout. */
    MISSING,
    /** Ends a generation of messages on a fixed graph, which has no keep-alives. */
    FORGET
}
