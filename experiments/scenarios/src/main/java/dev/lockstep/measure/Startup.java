package dev.lockstep.measure;

import static dev.lockstep.measure.Availability.NEVER;

import java.util.Arrays;
import java.util.OptionalLong;

/**
 * Tracks the start-up of each group: from its first request to its first success, or to the first {@linkplain FaultHarm harmful} fault if
 * that is earlier. A group that never serves a request has no start-up, so all of its waiting is downtime.
 */
final class Startup {

    static final long SETTLING_NANOS = 1_000_000_000;

    private final long[] firstInvokedNanos;
    private final long[] firstSuccessNanos;
    private long firstFaultNanos = NEVER;
    private long anyFaultNanos = NEVER;
    private long faultInServiceNanos = NEVER;

    /** The groups whose first request comes later than this after the first success are not waited for. */
    private final long graceNanos;

    private long anySuccessNanos = NEVER;
    private long readyNanos = NEVER;
    private int startingGroups;

    Startup(int groups, long graceNanos) {
        this.graceNanos = graceNanos;
        firstInvokedNanos = new long[groups];
        Arrays.fill(firstInvokedNanos, NEVER);
        firstSuccessNanos = firstInvokedNanos.clone();
    }

    void invoked(int group, long timeNanos) {
        if (firstInvokedNanos[group] == NEVER) {
            firstInvokedNanos[group] = timeNanos;
            startingGroups += isAwaited(group) ? 1 : 0;
        }
    }

    void succeeded(int group, long timeNanos) {
        if (!hasServed(group)) {
            firstSuccessNanos[group] = timeNanos;
            anySuccessNanos = Math.min(anySuccessNanos, timeNanos);
            if (isAwaited(group)) {
                startingGroups--;
                readyNanos = timeNanos;
            }
        }
    }

    private boolean isAwaited(int group) {
        return firstInvokedNanos[group] - anySuccessNanos < graceNanos;
    }

    /** Returns when the groups that had requests early in the run had all served one, or NEVER. */
    long readyNanos() {
        return startingGroups == 0 ? readyNanos : NEVER;
    }

    /** Returns when a fault ended the start-up or the settling, or NEVER. */
    long firstFaultNanos() {
        return firstFaultNanos;
    }

    void setFirstFault(long timeNanos) {
        firstFaultNanos = timeNanos;
    }

    /** Records the start of a fault, which may be harmless. */
    void faultBegan(long timeNanos) {
        anyFaultNanos = Math.min(anyFaultNanos, timeNanos);
        if (timeNanos >= readyNanos()) {
            faultInServiceNanos = Math.min(faultInServiceNanos, timeNanos);
        }
    }

    /** Returns the start of the first fault, harmless or not, or NEVER. */
    long anyFaultNanos() {
        return anyFaultNanos;
    }

    /** Returns the start of the first fault after the start-up, harmless or not, or NEVER. */
    long faultInServiceNanos() {
        return faultInServiceNanos;
    }

    boolean hasServed(int group) {
        return firstSuccessNanos[group] != NEVER;
    }

    /**
     * Returns the end of the start-up, assuming that the group eventually serves a request, or NEVER while it is in
     * progress.
     */
    long provisionalEndNanos(int group) {
        return Math.min(firstSuccessNanos[group], firstFaultNanos);
    }

    /** Returns the end of the start-up, or 0 if the group has not served a request. */
    long endNanos(int group) {
        return hasServed(group) ? provisionalEndNanos(group) : 0;
    }

    /**
     * Returns whether clients may still be discovering the first leader: just after the first success, and before any
     * harmful fault.
     */
    boolean isSettling(int group, long timeNanos) {
        return timeNanos < firstFaultNanos && timeNanos - firstSuccessNanos[group] <= SETTLING_NANOS;
    }

    /** Returns the time of the first request to any group, or NEVER. */
    long firstInvokedNanos() {
        return Arrays.stream(firstInvokedNanos).min().orElseThrow();
    }

    /** Returns the longest start-up, or empty if a group with requests has not served any. */
    OptionalLong longestNanos() {
        long longest = 0;
        for (int group = 0; group < firstInvokedNanos.length; group++) {
            if (hasServed(group)) {
                longest = Math.max(longest, endNanos(group) - firstInvokedNanos[group]);
            } else if (firstInvokedNanos[group] != NEVER) {
                return OptionalLong.empty();
            }
        }
        return OptionalLong.of(longest);
    }
}
