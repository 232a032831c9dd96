package dev.lockstep.measure.availability;

import com.google.common.collect.Iterables;
import dev.lockstep.measure.window.ObservedPeriod;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the waits of one group in which writes alone were down.
 *
 * <p>A wait counts if a read was served during it, at least ten writes went unserved, and it exceeded the outage limit, or
 * {@code outageThresholdSeconds} right after a fault. Fewer writes may just have been lost, so their wait counts only if it
 * follows a fault and exceeds the outage limit. If interruptions overlap the wait, the rest of it must exceed the outage
 * limit.
 */
final class WriteOutages {

    /** Fewer writes in a row may just have lost their messages. */
    private static final int MIN_WRITES = 10;

    private final WaitLimits limits;
    private final ObservedPeriod period;
    private final List<Interruption> ended = new ArrayList<>();
    private long writesSinceServed;
    private long lastReadNanos = Waiter.NONE;

    WriteOutages(WaitLimits limits, ObservedPeriod period) {
        this.limits = limits;
        this.period = period;
    }

    void writeInvoked() {
        writesSinceServed++;
    }

    /** Records a served request, after the wait that it ended. */
    void served(long timeNanos, boolean isRead) {
        if (isRead) {
            lastReadNanos = timeNanos;
        } else {
            writesSinceServed = 0;
        }
    }

    /** Returns whether the current wait for a write is long enough, and a read was served in it. */
    boolean qualifies(long fromNanos, long untilNanos, boolean followsFault) {
        long nanos = untilNanos - fromNanos;
        boolean isInterruption = nanos > (followsFault ? limits.thresholdNanos() : limits.limitNanos());
        return lastReadNanos > fromNanos
                && (writesSinceServed >= MIN_WRITES ? isInterruption : followsFault && nanos > limits.limitNanos());
    }

    void add(Interruption wait) {
        ended.add(wait);
    }

    /** Adds the waits that the interruptions of all the group's requests do not account for. */
    void addTo(LongestWait longest, List<Interruption> unfinished, List<Interruption> ofAllRequests) {
        for (Interruption wait : Iterables.concat(ended, unfinished)) {
            long nanos = period.overlapNanos(wait.fromNanos(), wait.untilNanos());
            long sharedNanos = ofAllRequests.stream()
                    .filter(other -> other.group() == wait.group())
                    .mapToLong(other -> Math.min(wait.untilNanos(), other.untilNanos())
                            - Math.max(wait.fromNanos(), other.fromNanos()))
                    .filter(overlap -> overlap > 0)
                    .sum();
            // after an outage, the first success may well be a read
            if (nanos > 0 && (sharedNanos == 0 || wait.nanos() - sharedNanos > limits.limitNanos())) {
                longest.add(nanos, wait.isOpen() || period.endsDuring(wait.fromNanos(), wait.untilNanos()));
            }
        }
    }
}
