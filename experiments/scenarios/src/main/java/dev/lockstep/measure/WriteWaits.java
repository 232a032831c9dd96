package dev.lockstep.measure;

import static dev.lockstep.measure.Availability.NEVER;

import dev.lockstep.measure.Availability.Outage;
import java.util.List;

/** The waits of one group for a successful write. Reads may succeed before the first election, so writes have their own start-up. */
final class WriteWaits extends Waiter {

    private final int group;
    private final Startup startup;
    private final ObservedPeriod period;
    private final long warmUpNanos;
    private final LongestWait longest;
    private long startupEndNanos;

    WriteWaits(int group, Startup startup, ObservedPeriod period, long warmUpNanos, LongestWait longest) {
        this.group = group;
        this.startup = startup;
        this.period = period;
        this.warmUpNanos = warmUpNanos;
        this.longest = longest;
    }

    @Override
    void waited(long fromNanos, long untilNanos, long resumedNanos) {
        if (!period.isFixed()) {
            if (lastSuccessNanos == NONE && startup.isSettling(group, fromNanos)) {
                startupEndNanos = Math.min(resumedNanos, startup.firstFaultNanos());
            }
            if (untilNanos <= startupEndNanos || startup.isSettling(group, untilNanos)) {
                return;
            }
        }
        longest.add(group, measured(fromNanos), untilNanos, lastSuccessNanos);
    }

    /** Adds the waits that no successful write has ended. */
    void addUnfinished(long endNanos, List<Outage> waits) {
        unfinished(
                endNanos,
                newestPendingId != NONE,
                (from, until, resumed) -> waits.add(new Outage(group, measured(from), until, NEVER, lastSuccessNanos)));
    }

    private long measured(long timeNanos) {
        return Math.max(timeNanos, Math.max(warmUpNanos, startupEndNanos));
    }
}
