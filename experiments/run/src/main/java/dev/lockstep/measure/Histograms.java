package dev.lockstep.measure;

import org.HdrHistogram.Histogram;
import org.HdrHistogram.IntCountsHistogram;

/**
 * Factories for nanosecond histograms that are presized for the expected range. HdrHistogram resizes by catching an
 * exception and copying, once per power of two, which costs a short run more than all of its recording.
 */
final class Histograms {

    /** The number of significant digits of a recorded latency. */
    static final int DIGITS = 3;

    private static final long USUAL_NANOS = 4_000_000_000L;

    /** An empty histogram, used only for its bucket boundaries. */
    static final Histogram SCALE = new Histogram(DIGITS);

    private Histograms() {}

    /** Rounds a latency as a histogram percentile would. */
    static long rounded(long latencyNanos) {
        return SCALE.highestEquivalentValue(latencyNanos);
    }

    /** Returns a histogram sized for all usual latencies, for cases where a run needs only a few. */
    static Histogram presized() {
        Histogram histogram = new Histogram(USUAL_NANOS, DIGITS);
        histogram.setAutoResize(true);
        return histogram;
    }

    /**
     * Returns a compact histogram sized for a small multiple of {@code latencyNanos}, for cases where a run needs many.
     */
    static IntCountsHistogram around(long latencyNanos) {
        IntCountsHistogram histogram =
                new IntCountsHistogram(Math.max(2, 4 * Math.min(latencyNanos, USUAL_NANOS)), DIGITS);
        histogram.setAutoResize(true);
        return histogram;
    }
}
