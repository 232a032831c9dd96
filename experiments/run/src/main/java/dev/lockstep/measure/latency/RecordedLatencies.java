package dev.lockstep.measure.latency;

import dev.lockstep.measure.LatencyHistogram;
import java.util.Arrays;
import java.util.function.DoubleUnaryOperator;
import org.HdrHistogram.Histogram;

/**
 * The non-empty buckets of a histogram, extracted in one pass. It gives the same statistics as the histogram, which
 * scans about 20,000 mostly empty buckets for each of them.
 */
public final class RecordedLatencies {
    private static final Histogram USUAL_SCALE = new Histogram(LatencyHistogram.DIGITS);

    /** Used only for its bucket boundaries. */
    private final Histogram scale;

    /** The lowest latency of each bucket. */
    private long[] nanos = new long[16];

    /** The cumulative count up to and including each latency. */
    private long[] ranks = new long[nanos.length];

    private int size;

    public interface BucketConsumer {
        void accept(long nanos, long count);
    }

    /** Creates an empty list, to which a {@link LatencySample} adds its buckets. */
    public RecordedLatencies() {
        scale = USUAL_SCALE;
    }

    public RecordedLatencies(Histogram histogram) {
        scale = histogram;
        long latency = histogram.getMinValue();
        while (count() < histogram.getTotalCount()) {
            long step = histogram.sizeOfEquivalentValueRange(latency);
            long last = Math.min(histogram.getMaxValue(), Math.max(0, 2 * Long.highestOneBit(latency) - 1));
            for (long left = (last - latency) / step; left >= 0; left--) {
                long count = histogram.getCountAtValue(latency);
                if (count > 0) {
                    add(latency, count);
                }
                latency += step;
            }
        }
    }

    public long count() {
        return countBefore(size);
    }

    public long minNanos() {
        return size == 0 ? 0 : nanos[0];
    }

    public long maxNanos() {
        return size == 0 ? 0 : scale.highestEquivalentValue(nanos[size - 1]);
    }

    /** Returns the number of latencies in higher buckets than that of {@code limitNanos}. */
    public long countAbove(long limitNanos) {
        int found = Arrays.binarySearch(nanos, 0, size, limitNanos);
        return count() - countBefore(found < 0 ? -found - 1 : found + 1);
    }

    /** Visits the highest latency of each bucket, in ascending order. */
    public void forEach(BucketConsumer consumer) {
        for (int i = 0; i < size; i++) {
            consumer.accept(scale.highestEquivalentValue(nanos[i]), ranks[i] - countBefore(i));
        }
    }

    /** Returns the smallest histogram that holds these latencies, which therefore depends only on the counts. */
    public Histogram histogram() {
        Histogram fitting = new Histogram(Math.max(2, maxNanos()), LatencyHistogram.DIGITS);
        fitting.setAutoResize(true);
        forEach(fitting::recordValueWithCount);
        return fitting;
    }

    /** Returns the mean of a function of the latencies. */
    public double meanOf(DoubleUnaryOperator term) {
        double sum = 0;
        for (int i = 0; i < size; i++) {
            sum += term.applyAsDouble((double) scale.medianEquivalentValue(nanos[i])) * (ranks[i] - countBefore(i));
        }
        return sum / count();
    }

    /** Equivalent to {@link Histogram#getValueAtPercentile}, for a positive percentile and count. */
    public long percentileNanos(double percent) {
        int found = Arrays.binarySearch(ranks, 0, size, rank(percent, count()));
        return scale.highestEquivalentValue(nanos[found < 0 ? -found - 1 : found]);
    }

    /** Returns the rank, from 1, of a percentile among {@code count} latencies. */
    static long rank(double percent, long count) {
        return (long) Math.ceil(Math.nextDown(percent) * count / 100);
    }

    private long countBefore(int bucket) {
        return bucket == 0 ? 0 : ranks[bucket - 1];
    }

    /** Adds a bucket above all others. */
    void add(long lowestNanos, long count) {
        if (size == nanos.length) {
            nanos = Arrays.copyOf(nanos, 2 * size);
            ranks = Arrays.copyOf(ranks, 2 * size);
        }
        nanos[size] = lowestNanos;
        ranks[size] = count() + count;
        size++;
    }
}
