package dev.lockstep.queueing;

import dev.lockstep.node.Purpose;

/** The purposes of this protocol's random draws. */
enum QueuePurpose implements Purpose {
    /** The service time of an operation. */
    SERVICE
}
