package dev.lockstep.measure;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.HdrHistogram.AbstractHistogram;
import org.HdrHistogram.IntCountsHistogram;
import org.jspecify.annotations.Nullable;

/**
 * The latencies of one interval or client. Small samples are stored as raw values, because scanning a histogram with
 * thousands of buckets would dominate the cost of a short run.
 */
final class LatencyCounts {

    private static final int BUFFER_SIZE = 1_000;

    private long[] buffer = new long[8];
    private int size;
    /** The histogram of the latencies that are no longer buffered. It is fast to update but large. */
    private @Nullable AbstractHistogram overflow;

    /** The same histogram in HdrHistogram's encoding, which needs about 1% of the memory. */
    private byte @Nullable [] packed;

    private final boolean staysPacked;

    LatencyCounts() {
        this(false);
    }

    /**
     * Creates an empty sample. If {@code staysPacked} is set, it needs at most a few kilobytes but is slower to update.
     */
    LatencyCounts(boolean staysPacked) {
        this.staysPacked = staysPacked;
    }

    void add(long latencyNanos) {
        if (size == BUFFER_SIZE) {
            // Record in a batch, so that the cache misses overlap.
            unpacked();
            if (staysPacked) {
                pack();
            }
        } else if (size == buffer.length) {
            buffer = Arrays.copyOf(buffer, Math.min(BUFFER_SIZE, 2 * size));
        }
        buffer[size++] = latencyNanos;
    }

    /** Encodes the histogram to save memory, at the cost of slower updates. */
    void pack() {
        if (overflow != null) {
            AbstractHistogram all = unpacked();
            ByteBuffer bytes = ByteBuffer.allocate(all.getNeededByteBufferCapacity());
            packed = Arrays.copyOf(bytes.array(), all.encodeIntoByteBuffer(bytes));
            overflow = null;
            buffer = new long[8];
        }
    }

    void addTo(AbstractHistogram sum) {
        if (!isBufferOnly()) {
            sum.add(counted());
        }
        recordBuffered(sum);
    }

    void addTo(LatencySample sum) {
        if (isBufferOnly()) {
            for (int i = 0; i < size; i++) {
                sum.add(buffer[i]);
            }
        } else {
            addTo(sum.histogram());
        }
    }

    void addTo(LatencyCounts sum) {
        if (isBufferOnly()) {
            for (int i = 0; i < size; i++) {
                sum.add(buffer[i]);
            }
        } else {
            addTo(sum.unpacked());
        }
        sum.pack();
    }

    /** Summarizes the latencies, of which there must be at least one. */
    LatencyInterval summary(long unsuccessful) {
        if (isBufferOnly()) {
            Arrays.sort(buffer, 0, size);
            return LatencyInterval.of(size, this::bufferPercentile, unsuccessful);
        }
        AbstractHistogram all = overflow == null && size == 0 ? counted() : unpacked();
        return LatencyInterval.of(all.getTotalCount(), all::getValueAtPercentile, unsuccessful);
    }

    private long bufferPercentile(int percent) {
        return Histograms.rounded(buffer[(size * percent + 99) / 100 - 1]);
    }

    private boolean isBufferOnly() {
        return overflow == null && packed == null;
    }

    /** Moves all latencies into the unpacked histogram, and returns it. */
    private AbstractHistogram unpacked() {
        AbstractHistogram all = counted();
        recordBuffered(all);
        overflow = all;
        packed = null;
        size = 0;
        return all;
    }

    /** Returns a histogram of the latencies that are not in the buffer. */
    private AbstractHistogram counted() {
        if (packed == null) {
            return overflow == null ? Histograms.around(buffer[0]) : overflow;
        }
        AbstractHistogram decoded = IntCountsHistogram.decodeFromByteBuffer(ByteBuffer.wrap(packed), 0);
        decoded.setAutoResize(true);
        return decoded;
    }

    private void recordBuffered(AbstractHistogram histogram) {
        for (int i = 0; i < size; i++) {
            histogram.recordValue(buffer[i]);
        }
    }
}
