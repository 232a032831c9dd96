package dev.lockstep.realtime;

import org.jspecify.annotations.Nullable;

/**
 * Garbage collection statistics. A value that could not be measured is null, never 0.
 *
 * @param source the source of the values
 * @param collections the number of completed collections, both stop-the-world and concurrent
 * @param pausedNanos the total stop-the-world pause time
 * @param longestPauseNanos the longest pause
 * @param heapAfterBytes the heap in use after the last collection, or null if there was none
 * @param concurrentCycles the number of collections that ran concurrently with the application, with only brief pauses
 * @param pauses the number of pauses: one per stop-the-world collection, and several per concurrent cycle
 */
public record GarbageUse(
        Source source,
        @Nullable Long collections,
        @Nullable Long pausedNanos,
        @Nullable Long longestPauseNanos,
        @Nullable Long heapAfterBytes,
        @Nullable Long concurrentCycles,
        @Nullable Long pauses) {

    /** The source of the statistics. */
    public enum Source {
        /** JDK Flight Recorder events, one per collection and one per pause. */
        FLIGHT_RECORDER,
        /** The platform MXBeans, which have millisecond resolution. G1's beans count the pauses of its concurrent cycles, but not the cycles. */
        PLATFORM_BEANS
    }
}
