package dev.lockstep.measure;

import java.util.Arrays;
import java.util.function.DoubleUnaryOperator;
import org.HdrHistogram.Histogram;

/**
 * The latencies that a histogram has, read in one pass. The histogram itself walks over twenty thousand counts for each figure,
 * nearly all of which are 0 after a short run. The figures are the same.
 */
final class RecordedLatencies {
    private final Histogram histogram;
    private long[] nanos = new long[256];

    /** How many latencies there are up to each of these, itself included. */
    private long[] ranks = new long[nanos.length];

    private int size;

    /** Reads a histogram that is not empty. */
    RecordedLatencies(Histogram histogram) {
        this.histogram = histogram;
        long rank = 0;
        long latency = histogram.getMinValue();
        while (rank < histogram.getTotalCount()) {
            long step = histogram.sizeOfEquivalentValueRange(latency);
            long last = Math.min(histogram.getMaxValue(), Math.max(0, 2 * Long.highestOneBit(latency) - 1));
            for (long left = (last - latency) / step; left >= 0; left--) {
                long count = histogram.getCountAtValue(latency);
                if (count > 0) {
                    rank += count;
                    add(latency, rank);
                }
                latency += step;
            }
        }
    }

    /** The mean of a function of the latencies. */
    double meanOf(DoubleUnaryOperator term) {
        double sum = 0;
        for (int i = 0; i < size; i++) {
            sum += term.applyAsDouble((double) histogram.medianEquivalentValue(nanos[i]))
                    * (ranks[i] - (i == 0 ? 0 : ranks[i - 1]));
        }
        return sum / histogram.getTotalCount();
    }

    /** As {@link Histogram#getValueAtPercentile}, for a percentage above 0. */
    long percentileNanos(double percent) {
        long rank = (long) Math.ceil(Math.nextDown(percent) * histogram.getTotalCount() / 100);
        int found = Arrays.binarySearch(ranks, 0, size, rank);
        return histogram.highestEquivalentValue(nanos[found < 0 ? -found - 1 : found]);
    }

    private void add(long latencyNanos, long rank) {
        if (size == nanos.length) {
            nanos = Arrays.copyOf(nanos, 2 * size);
            ranks = Arrays.copyOf(ranks, 2 * size);
        }
        nanos[size] = latencyNanos;
        ranks[size++] = rank;
    }
}
