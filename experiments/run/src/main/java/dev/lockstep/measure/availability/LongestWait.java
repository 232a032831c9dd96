package dev.lockstep.measure.availability;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.protocol.LowerBound;
import java.util.Optional;

/** The longest of some waits, which is a lower bound if the end of one is unknown. */
final class LongestWait {

    private long longestNanos = -1;
    private boolean isOpen;

    /** Adds a wait, unless its length is negative. */
    void add(long nanos, boolean mayLast) {
        longestNanos = Math.max(longestNanos, nanos);
        isOpen |= mayLast && nanos >= 0;
    }

    LongestWait copy() {
        LongestWait copy = new LongestWait();
        copy.add(longestNanos, isOpen);
        return copy;
    }

    long nanos() {
        return longestNanos;
    }

    boolean isOpen() {
        return isOpen;
    }

    /** Returns the longest wait, or empty if there was none. */
    Optional<Number> seconds() {
        return longestNanos < 0
                ? Optional.empty()
                : Optional.of(LowerBound.when(isOpen, longestNanos / NANOS_PER_SECOND));
    }
}
