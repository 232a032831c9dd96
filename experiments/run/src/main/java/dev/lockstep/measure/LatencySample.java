package dev.lockstep.measure;

import java.util.Arrays;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Collects latencies for a summary. The first few thousand are only listed, because creating and scanning histograms would cost
 * a short run as much as its events. Unlike {@link LatencyCounts}, it has no limit on a bucket's count and is never packed.
 */
final class LatencySample {

    static final int MAX_LISTED = 4_096;

    private long[] listed = new long[256];
    private int size;
    /** If present, it has all latencies, and none is listed. */
    private @Nullable Histogram histogram;

    void add(long nanos) {
        add(nanos, 1);
    }

    void add(long nanos, long count) {
        // the histogram rejects a negative latency
        if (histogram != null || count > MAX_LISTED - size || nanos < 0) {
            histogram().recordValueWithCount(nanos, count);
            return;
        }
        int end = size + (int) count;
        if (end > listed.length) {
            listed = Arrays.copyOf(listed, MAX_LISTED);
        }
        while (size < end) {
            listed[size++] = nanos;
        }
    }

    long count() {
        return histogram == null ? size : histogram.getTotalCount();
    }

    /** Switches to a histogram and returns it. Changes to it change this sample. */
    Histogram histogram() {
        if (histogram == null) {
            histogram = Histograms.presized();
            while (size > 0) {
                histogram.recordValue(listed[--size]);
            }
        }
        return histogram;
    }

    /** Returns a snapshot. */
    RecordedLatencies recorded() {
        if (histogram != null) {
            return new RecordedLatencies(histogram);
        }
        Arrays.sort(listed, 0, size);
        return new RecordedLatencies(listed, size);
    }

    LatencySummary summary() {
        return LatencySummary.of(recorded());
    }
}
