package dev.lockstep.queueing;

import dev.lockstep.node.NodeContext;
import dev.lockstep.random.Distribution;

/** Samples service times. */
final class ServiceTimes {

    /** Longer than any run, but small enough not to overflow. */
    private static final double MAX_NANOS = 0x1p61;

    private final Distribution nanos;

    ServiceTimes(QueueOptions options) {
        this.nanos = options.serviceTime().nanos();
    }

    /** Returns the next service time, rounded to the nearest nanosecond so that the mean is unbiased. */
    long next(NodeContext context) {
        double sample = nanos.sample(context.draw(QueuePurpose.SERVICE));
        return Math.round(Math.clamp(sample, 0, MAX_NANOS));
    }
}
