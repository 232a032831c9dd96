package dev.lockstep.gossip.antientropy;

import dev.lockstep.gossip.SpreadTimes;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Counts ages, {@linkplain SpreadTimes#rounded rounded} to four digits. A long run has thousands of different ones, and finding
 * one in the tree of a {@link SpreadTimes} takes several cache misses.
 */
final class RoundedAges {
    private static final int BUCKETS_PER_SCALE = 10_000;

    /** Small, because each of thousands of groups has its own counts. */
    private static final int PAGE = 32;

    /** The counts, in pages that exist once they are used. Bucket 31,234 holds the age 1,234 * 10^3. */
    private long[] @Nullable [] pages = {};

    /** Adds items of an age that is not negative. */
    void add(long ageNanos, long count) {
        int bucket = 0;
        long digits = ageNanos;
        for (; digits >= BUCKETS_PER_SCALE; digits /= 10) {
            bucket += BUCKETS_PER_SCALE;
        }
        bucket += (int) digits;
        if (bucket / PAGE >= pages.length) {
            pages = Arrays.copyOf(pages, bucket / PAGE + 1);
        }
        long[] page = pages[bucket / PAGE];
        if (page == null) {
            page = new long[PAGE];
            pages[bucket / PAGE] = page;
        }
        page[bucket % PAGE] += count;
    }

    /** Adds the counted items as finished ones. */
    void addTo(SpreadTimes times) {
        for (int index = 0; index < pages.length; index++) {
            long[] page = pages[index];
            for (int slot = 0; page != null && slot < PAGE; slot++) {
                if (page[slot] > 0) {
                    times.add(ageNanos(index * PAGE + slot), true, page[slot]);
                }
            }
        }
    }

    private static long ageNanos(int bucket) {
        long nanos = bucket % BUCKETS_PER_SCALE;
        for (int scale = bucket / BUCKETS_PER_SCALE; scale > 0; scale--) {
            nanos *= 10;
        }
        return nanos;
    }
}
