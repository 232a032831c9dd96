package dev.lockstep.protocol;

import dev.lockstep.node.Internal;
import java.time.Duration;

/**
 * Precondition checks for protocol options. On failure, each method throws an {@link IllegalArgumentException} whose
 * message gives {@code name=value} and the allowed range.
 */
public final class OptionChecks {

    private OptionChecks() {}

    /** Checks that {@code value >= least}. */
    public static void requireAtLeast(String name, int value, int minimum) {
        if (value < minimum) {
            throw new IllegalArgumentException(name + "=" + value + " must be at least " + minimum);
        }
    }

    /** Checks that a duration is greater than zero. */
    public static void requirePositive(String name, Duration value) {
        if (value.isNegative() || value.isZero()) {
            throw new IllegalArgumentException(name + "=" + value + " must be above zero");
        }
    }

    /** Checks that a timer for this multiple of a duration, set within an hour of the start, fits into virtual time. */
    @Internal
    public static void requireSchedulable(String name, Duration value, long multiple) {
        Duration max = Duration.ofNanos(Long.MAX_VALUE).minusHours(1).dividedBy(Math.max(1, multiple));
        if (value.compareTo(max) > 0) {
            throw new IllegalArgumentException(name + "=" + value + " must be at most " + max);
        }
    }

    /** Checks that a duration is zero or greater. */
    public static void requireNotNegative(String name, Duration value) {
        if (value.isNegative()) {
            throw new IllegalArgumentException(name + "=" + value + " must not be negative");
        }
    }
}
