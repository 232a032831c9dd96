package dev.lockstep.measure;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.HdrHistogram.AbstractHistogram;
import org.HdrHistogram.IntCountsHistogram;
import org.jspecify.annotations.Nullable;

/**
 * Latencies of an interval or a client. While they are few, they are kept as they are: to go through a histogram of some thousand counts takes
 * longer than a short run has to give.
 */
final class LatencyCounts {

    private static final int FEW = 1_000;

    private long[] few = new long[8];
    private int size;
    /** Further ones, while they are added to: quick, and large. */
    private @Nullable AbstractHistogram many;

    /** The same in HdrHistogram's encoding, which takes a hundredth of the memory. */
    private byte @Nullable [] packed;

    private final boolean staysPacked;

    LatencyCounts() {
        this(false);
    }

    /** One that stays packed takes a few kilobytes at most, and a little longer to add to. */
    LatencyCounts(boolean staysPacked) {
        this.staysPacked = staysPacked;
    }

    void add(long latencyNanos) {
        if (size == FEW) {
            // counted together, their cache misses overlap
            unpacked();
            if (staysPacked) {
                pack();
            }
        } else if (size == few.length) {
            few = Arrays.copyOf(few, Math.min(FEW, 2 * size));
        }
        few[size++] = latencyNanos;
    }

    /** Takes little memory from now on, and longer to add to. */
    void pack() {
        if (many != null) {
            AbstractHistogram all = unpacked();
            ByteBuffer bytes = ByteBuffer.allocate(all.getNeededByteBufferCapacity());
            packed = Arrays.copyOf(bytes.array(), all.encodeIntoByteBuffer(bytes));
            many = null;
            few = new long[8];
        }
    }

    void addTo(AbstractHistogram sum) {
        if (!areFew()) {
            sum.add(counted());
        }
        recordFew(sum);
    }

    void addTo(LatencyCounts sum) {
        if (areFew()) {
            for (int i = 0; i < size; i++) {
                sum.add(few[i]);
            }
        } else {
            addTo(sum.unpacked());
        }
        sum.pack();
    }

    /** The figures of these latencies, of which there is at least one. */
    LatencyInterval summary(long unsuccessful) {
        if (areFew()) {
            Arrays.sort(few, 0, size);
            return LatencyInterval.of(size, this::percentileOfFew, unsuccessful);
        }
        AbstractHistogram all = many == null && size == 0 ? counted() : unpacked();
        return LatencyInterval.of(all.getTotalCount(), all::getValueAtPercentile, unsuccessful);
    }

    private long percentileOfFew(int percent) {
        return Histograms.rounded(few[(size * percent + 99) / 100 - 1]);
    }

    private boolean areFew() {
        return many == null && packed == null;
    }

    /** All of them in one histogram, which is added to from now on. */
    private AbstractHistogram unpacked() {
        AbstractHistogram all = counted();
        recordFew(all);
        many = all;
        packed = null;
        size = 0;
        return all;
    }

    /** Those that are not among the few. */
    private AbstractHistogram counted() {
        if (packed == null) {
            return many == null ? Histograms.around(few[0]) : many;
        }
        AbstractHistogram decoded = IntCountsHistogram.decodeFromByteBuffer(ByteBuffer.wrap(packed), 0);
        decoded.setAutoResize(true);
        return decoded;
    }

    private void recordFew(AbstractHistogram histogram) {
        for (int i = 0; i < size; i++) {
            histogram.recordValue(few[i]);
        }
    }
}
