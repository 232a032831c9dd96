package dev.lockstep.gossip;

import org.jspecify.annotations.Nullable;

/** Counts ages in buckets that are at most 0.8 % wide. A bucket stands for the highest age in it. */
final class AgeHistogram {
    private static final int BITS = 7;

    /** For each power of two that has occurred, the count and the highest age of each bucket. */
    private final long[] @Nullable [] rows = new long[Long.SIZE][];

    void add(long ageNanos, long count) {
        long nanos = Math.max(0, ageNanos);
        int power = Long.SIZE - Long.numberOfLeadingZeros(nanos >> BITS);
        long[] row = rows[power];
        if (row == null) {
            row = new long[2 << BITS];
            rows[power] = row;
        }
        int slot = 2 * (int) ((nanos >> Math.max(0, power - 1)) & ((1 << BITS) - 1));
        row[slot] += count;
        row[slot + 1] = Math.max(row[slot + 1], nanos);
    }

    void addTo(SpreadTimes times, boolean isFinished) {
        for (long[] row : rows) {
            for (int slot = 0; row != null && slot < row.length; slot += 2) {
                if (row[slot] > 0) {
                    times.add(row[slot + 1], isFinished, row[slot]);
                }
            }
        }
    }
}
