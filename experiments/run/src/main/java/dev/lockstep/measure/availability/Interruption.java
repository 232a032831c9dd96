package dev.lockstep.measure.availability;

import dev.lockstep.measure.window.ObservedPeriod;
import dev.lockstep.node.Internal;

/**
 * A wait of a whole group that exceeds its {@link WaitLimits}.
 *
 * @param resumedNanos the time of the group's next success, or {@link ObservedPeriod#NEVER}; later than {@code untilNanos} if the
 *     clients went idle
 */
@Internal
public record Interruption(int group, long fromNanos, long untilNanos, long resumedNanos) {

    public long nanos() {
        return untilNanos - fromNanos;
    }

    /** Returns whether the run ended before service resumed. */
    public boolean isOpen() {
        return resumedNanos == ObservedPeriod.NEVER;
    }
}
