package dev.lockstep.measure.window;

import static dev.lockstep.measure.window.ObservedPeriod.NEVER;

import java.util.Arrays;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/** Tracks the start-up of each group: from its first request to its first success. */
public final class Startup {

    private final long[] firstInvokedNanos;
    private final long[] firstSuccessNanos;

    /** The groups whose first request comes later than this after the first success are not waited for. */
    private final long graceNanos;

    private long anyInvokedNanos = NEVER;
    private long anySuccessNanos = NEVER;
    private long readyNanos = NEVER;
    private int startingGroups;
    private int readyGroups;

    Startup(int groups, long graceNanos) {
        this.graceNanos = graceNanos;
        firstInvokedNanos = new long[groups];
        Arrays.fill(firstInvokedNanos, NEVER);
        firstSuccessNanos = firstInvokedNanos.clone();
    }

    public void invoked(int group, long timeNanos) {
        if (firstInvokedNanos[group] == NEVER) {
            firstInvokedNanos[group] = timeNanos;
            anyInvokedNanos = Math.min(anyInvokedNanos, timeNanos);
            startingGroups += isAwaited(group) ? 1 : 0;
        }
    }

    public void succeeded(int group, long timeNanos) {
        if (!hasServed(group)) {
            firstSuccessNanos[group] = timeNanos;
            anySuccessNanos = Math.min(anySuccessNanos, timeNanos);
            if (isAwaited(group)) {
                startingGroups--;
                readyGroups++;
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

    /** Returns the time from which no group's first request can prolong the start-up, or NEVER. */
    long finalNanos() {
        return readyNanos() == NEVER || readyGroups == firstInvokedNanos.length
                ? readyNanos()
                : Math.max(readyNanos, anySuccessNanos + graceNanos);
    }

    public boolean hasServed(int group) {
        return firstSuccessNanos[group] != NEVER;
    }

    /** Returns the time of a group's first success, or NEVER. */
    public long firstSuccessNanos(int group) {
        return firstSuccessNanos[group];
    }

    /** Returns the time of the first request to any group, or NEVER. */
    public long firstInvokedNanos() {
        return anyInvokedNanos;
    }

    /** Returns the mean over the groups of the part of their start-up before a time. One that never serves has none. */
    long meanNanosBefore(long timeNanos) {
        return IntStream.range(0, firstInvokedNanos.length)
                        .filter(this::hasServed)
                        .mapToLong(group ->
                                Math.max(0, Math.min(firstSuccessNanos[group], timeNanos) - firstInvokedNanos[group]))
                        .sum()
                / firstInvokedNanos.length;
    }

    /** Returns the longest start-up, or empty if a group with requests has not served any. */
    public OptionalLong longestNanos() {
        long longest = 0;
        for (int group = 0; group < firstInvokedNanos.length; group++) {
            if (hasServed(group)) {
                longest = Math.max(longest, firstSuccessNanos[group] - firstInvokedNanos[group]);
            } else if (firstInvokedNanos[group] != NEVER) {
                return OptionalLong.empty();
            }
        }
        return OptionalLong.of(longest);
    }
}
