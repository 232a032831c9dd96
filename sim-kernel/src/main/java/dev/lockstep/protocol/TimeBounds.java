package dev.lockstep.protocol;

import dev.lockstep.node.Internal;
import java.time.Duration;

/** Saturating arithmetic for the time bounds of protocols, which can grow beyond the range of virtual time. */
@Internal
public final class TimeBounds {

    /** Stands for any bound of 100 years or more. Adding it to a time of a run does not overflow in nanoseconds. */
    public static final Duration UNLIMITED = Duration.ofDays(36_500);

    private TimeBounds() {}

    public static boolean isUnlimited(Duration bound) {
        return bound.compareTo(UNLIMITED) >= 0;
    }

    /** Returns the bound, or {@link #UNLIMITED} if that is shorter. */
    public static Duration saturated(Duration bound) {
        return isUnlimited(bound) ? UNLIMITED : bound;
    }

    /** Returns {@code bound * 2^times}, or {@link #UNLIMITED} if that is shorter. */
    public static Duration doubled(Duration bound, int times) {
        Duration result = bound;
        for (int i = 0; i < times && !isUnlimited(result); i++) {
            result = result.multipliedBy(2);
        }
        return saturated(result);
    }
}
