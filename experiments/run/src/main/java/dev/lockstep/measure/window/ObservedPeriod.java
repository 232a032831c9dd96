package dev.lockstep.measure.window;

import dev.lockstep.node.Internal;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The part of a run that availability describes: all of it, unless the scenario sets a window.
 *
 * @param isFixed whether the scenario sets the start, so that a start-up after it counts
 */
@Internal
public record ObservedPeriod(long fromNanos, long untilNanos, boolean isFixed) {

    /** The timestamp of an event that did not occur in the run. */
    public static final long NEVER = Long.MAX_VALUE;

    public static final ObservedPeriod WHOLE_RUN = of(null, null);

    /** Returns the period of a window, either end of which may be unset. */
    public static ObservedPeriod of(@Nullable Duration from, @Nullable Duration until) {
        return new ObservedPeriod(
                from == null ? 0 : from.toNanos(), until == null ? NEVER : until.toNanos(), from != null);
    }

    /** Returns the length of the part of an interval in this period; negative if there is none. */
    public long overlapNanos(long startNanos, long endNanos) {
        return Math.min(endNanos, untilNanos) - Math.max(startNanos, fromNanos);
    }

    /** Returns whether this period ends within an interval. */
    public boolean endsDuring(long startNanos, long endNanos) {
        return startNanos < untilNanos && untilNanos < endNanos;
    }
}
