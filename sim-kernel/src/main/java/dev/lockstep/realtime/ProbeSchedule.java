package dev.lockstep.realtime;

import dev.lockstep.node.Internal;

/** When the live heap is probed, on threads and in processes. Times are in seconds since the measurement began. */
@Internal
public final class ProbeSchedule {

    /** The shortest measurement that is probed. A shorter one would have too few probes for a trend. */
    public static final int MIN_SECONDS = 40;

    public static final int FIRST_SECONDS = 10;

    private static final double SHORTEST_INTERVAL_SECONDS = 5;
    private static final double INTERVALS_PER_ELAPSED_TIME = 8;

    private ProbeSchedule() {}

    /** Returns the time of the next probe. The interval grows, so the number of probes is logarithmic in the time. */
    public static double nextSeconds(double seconds) {
        return seconds + Math.max(SHORTEST_INTERVAL_SECONDS, seconds / INTERVALS_PER_ELAPSED_TIME);
    }
}
