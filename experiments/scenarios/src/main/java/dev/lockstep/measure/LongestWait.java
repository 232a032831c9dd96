package dev.lockstep.measure;

import static dev.lockstep.measure.Availability.NEVER;
import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.measure.Availability.Outage;
import dev.lockstep.protocol.LowerBound;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The longest of some waits within the {@link ObservedPeriod}. */
final class LongestWait {

    private final ObservedPeriod period;

    /** The waits that were in progress at the end of the period. */
    private final List<Outage> truncated = new ArrayList<>();

    private long longestNanos = -1;

    LongestWait(ObservedPeriod period) {
        this.period = period;
    }

    /** Adds a wait that has ended. The parameters are those of an {@link Outage}. */
    void add(int group, long fromNanos, long untilNanos, long servedNanos) {
        longestNanos = Math.max(longestNanos, period.overlapNanos(fromNanos, untilNanos));
        if (fromNanos < period.untilNanos() && period.untilNanos() < untilNanos) {
            truncated.add(new Outage(group, fromNanos, untilNanos, NEVER, servedNanos));
        }
    }

    /**
     * Returns the longest wait, or empty if there was none.
     *
     * @param unfinished the waits that no success has ended
     * @param isOpen whether an unfinished or truncated wait makes the result a lower bound
     */
    Optional<Number> seconds(List<Outage> unfinished, Predicate<Outage> isOpen) {
        long maxNanos = longestNanos;
        boolean isCensored = truncated.stream().anyMatch(isOpen);
        for (Outage wait : unfinished) {
            long nanos = period.overlapNanos(wait.fromNanos(), wait.untilNanos());
            maxNanos = Math.max(maxNanos, nanos);
            isCensored |= nanos >= 0 && isOpen.test(wait);
        }
        return maxNanos < 0 ? Optional.empty() : Optional.of(LowerBound.when(isCensored, maxNanos / NANOS_PER_SECOND));
    }
}
