package dev.lockstep.measure.latency;

import static com.google.common.base.Preconditions.checkArgument;

import dev.lockstep.measure.LatencySummary;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Counts latencies in the buckets of an HdrHistogram with three digits, in a few kilobytes.
 *
 * <p>A latency is first only listed, and a full list is counted at once, so that the cache misses overlap. Counts are stored in
 * base 256, in pages that exist once they are used: a page has the lowest digit of each of its buckets, then the next, and so on.
 */
public final class LatencySample {

    static final int MAX_LISTED = 512;

    /** Above the first 2,048 nanoseconds, each power of two has this many bits of precision. */
    private static final int PRECISION = 10;

    private static final int PAGE = 256;
    private static final byte[] UNUSED = {};

    /** The buckets of the latencies that are not in the pages yet. */
    private char[] listed = new char[8];

    private int size;
    private byte[] @Nullable [] pages = {};
    private long count;

    public void add(long nanos) {
        if (size == listed.length) {
            makeRoom();
        }
        listed[size++] = bucketOf(nanos);
    }

    public void add(long nanos, long times) {
        count(bucketOf(nanos), times);
    }

    void addTo(LatencySample sum) {
        for (int i = 0; i < size; i++) {
            sum.count(listed[i], 1);
        }
        forEachCounted(sum::add);
    }

    public long count() {
        return count + size;
    }

    /** Returns a snapshot. */
    public RecordedLatencies recorded() {
        countListed();
        RecordedLatencies recorded = new RecordedLatencies();
        forEachCounted(recorded::add);
        return recorded;
    }

    public LatencySummary summary() {
        return LatencySummary.of(recorded());
    }

    private void makeRoom() {
        if (size < MAX_LISTED) {
            listed = Arrays.copyOf(listed, 4 * size);
        } else {
            countListed();
        }
    }

    private void countListed() {
        while (size > 0) {
            count(listed[--size], 1);
        }
    }

    private void count(int bucket, long times) {
        count += times;
        if (bucket / PAGE >= pages.length) {
            pages = Arrays.copyOf(pages, bucket / PAGE + 1);
        }
        byte[] page = pageAt(bucket / PAGE);
        long carry = times;
        for (int digit = bucket % PAGE; carry != 0; digit += PAGE) {
            if (digit >= page.length) {
                page = Arrays.copyOf(page, page.length + PAGE);
                pages[bucket / PAGE] = page;
            }
            carry += Byte.toUnsignedInt(page[digit]);
            page[digit] = (byte) carry;
            carry >>>= Byte.SIZE;
        }
    }

    /** Visits the lowest latency of each bucket that is not empty, in ascending order. */
    private void forEachCounted(RecordedLatencies.BucketConsumer consumer) {
        for (int index = 0; index < pages.length; index++) {
            byte[] page = pageAt(index);
            for (int slot = 0; slot < PAGE && slot < page.length; slot++) {
                long times = 0;
                for (int digit = page.length - PAGE + slot; digit >= 0; digit -= PAGE) {
                    times = times << Byte.SIZE | Byte.toUnsignedInt(page[digit]);
                }
                if (times > 0) {
                    consumer.accept(lowestOf(index * PAGE + slot), times);
                }
            }
        }
    }

    private byte[] pageAt(int index) {
        byte[] page = pages[index];
        return page == null ? UNUSED : page;
    }

    private static char bucketOf(long nanos) {
        checkArgument(nanos >= 0, "a latency is negative");
        int shift = Math.max(0, Long.SIZE - 1 - PRECISION - Long.numberOfLeadingZeros(nanos));
        return (char) ((shift << PRECISION) + (nanos >>> shift));
    }

    private static long lowestOf(int bucket) {
        int shift = Math.max(0, (bucket >> PRECISION) - 1);
        return (long) (bucket - (shift << PRECISION)) << shift;
    }
}
