package dev.lockstep.measure.latency;

/** Rounds durations to values suitable for a chart axis. */
final class RoundDuration {

    private static final long SECOND = 1_000_000_000L;
    private static final long MINUTE = 60 * SECOND;
    private static final long HOUR = 60 * MINUTE;

    private static final long[] FROM_SECONDS_TO_HOURS = {
        SECOND,
        2 * SECOND,
        5 * SECOND,
        10 * SECOND,
        15 * SECOND,
        30 * SECOND,
        MINUTE,
        2 * MINUTE,
        5 * MINUTE,
        10 * MINUTE,
        15 * MINUTE,
        30 * MINUTE,
        HOUR,
        2 * HOUR,
        6 * HOUR,
        12 * HOUR
    };

    private RoundDuration() {}

    /**
     * Rounds up to 1, 2 or 5 times a power of ten below one second, to a common clock interval up to 12 hours, and to
     * whole days above that.
     */
    static long atLeastNanos(long nanos) {
        for (long unit = 1; unit < SECOND; unit *= 10) {
            for (long times : new long[] {1, 2, 5}) {
                if (times * unit >= nanos) {
                    return times * unit;
                }
            }
        }
        for (long duration : FROM_SECONDS_TO_HOURS) {
            if (duration >= nanos) {
                return duration;
            }
        }
        return (nanos + 24 * HOUR - 1) / (24 * HOUR) * (24 * HOUR);
    }
}
