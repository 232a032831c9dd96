package dev.lockstep.kernel.queue;

import dev.lockstep.random.Mix;
import java.util.Arrays;

/**
 * Measures the events of a bucket: their count, their earliest and latest times, and the 99th percentile of their
 * times. The percentile only determines a window's width, so it is estimated from a sample.
 */
final class BucketStats {

    private static final int SAMPLES = 256;
    /** One event in this many may be later than the percentile. */
    private static final int OUTLIER_RATIO = 100;

    private final ChunkPool pool;
    /** The latest times in the sample in descending order, down to the percentile. */
    private final long[] latest = new long[SAMPLES / OUTLIER_RATIO + 1];

    int count;
    long firstNanos;
    long lastNanos;

    BucketStats(ChunkPool pool) {
        this.pool = pool;
    }

    /** Measures a non-empty chain. */
    void measure(int head, int tail) {
        long[] events = pool.events;
        long first = Long.MAX_VALUE;
        long last = 0;
        int longs = 0;
        int chunk = head;
        while (true) {
            int start = chunk << ChunkPool.CHUNK_SHIFT;
            int end = ChunkPool.endOf(chunk, tail);
            for (int at = start; at < end; at += 2) {
                first = Math.min(first, events[at]);
                last = Math.max(last, events[at]);
            }
            longs += end - start;
            if (end == tail) {
                break;
            }
            chunk = pool.next[chunk];
        }
        count = longs / 2;
        firstNanos = first;
        lastNanos = last;
    }

    /**
     * Estimates the 99th percentile of the times in the chain that was measured last. Sample positions are jittered
     * with a hash, so periodic patterns do not bias the estimate.
     */
    long percentileNanos(int head, int tail) {
        Arrays.fill(latest, -1);
        int stride = Math.max(1, count / SAMPLES);
        int taken = 0;
        int nextSample = 0;
        int skipped = 0;
        int chunk = head;
        while (taken < SAMPLES && nextSample < count) {
            int start = chunk << ChunkPool.CHUNK_SHIFT;
            int inChunk = (ChunkPool.endOf(chunk, tail) - start) / 2;
            while (taken < SAMPLES && nextSample < skipped + inChunk) {
                keepLatest(pool.events[start + 2 * (nextSample - skipped)]);
                taken++;
                nextSample = taken * stride + (int) Math.floorMod(Mix.mix64(taken), (long) stride);
            }
            skipped += inChunk;
            chunk = pool.next[chunk];
        }
        return latest[taken / OUTLIER_RATIO];
    }

    private void keepLatest(long timeNanos) {
        int at = latest.length - 1;
        if (timeNanos > latest[at]) {
            for (; at > 0 && timeNanos > latest[at - 1]; at--) {
                latest[at] = latest[at - 1];
            }
            latest[at] = timeNanos;
        }
    }
}
