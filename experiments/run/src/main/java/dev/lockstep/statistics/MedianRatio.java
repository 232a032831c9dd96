package dev.lockstep.statistics;

import dev.lockstep.random.Mix;
import java.util.Arrays;

/**
 * The ratio of the medians of two samples, with a 95% percentile bootstrap confidence interval (Efron, "Bootstrap
 * methods: another look at the jackknife", 1979). Resampling is deterministic for a given seed.
 *
 * @param ratio the median of the second sample divided by that of the first
 * @param low the lower bound of the interval
 * @param high the upper bound of the interval
 */
public record MedianRatio(double ratio, double low, double high) {

    private static final int RESAMPLES = 10_000;
    private static final double TAIL = 0.025;
    private static final double UNIT = 0x1p-53;

    /**
     * Computes the ratio for two samples of positive values.
     *
     * @throws IllegalArgumentException if a sample is empty
     */
    public static MedianRatio of(double[] first, double[] other, long seed) {
        if (first.length == 0 || other.length == 0) {
            throw new IllegalArgumentException(
                    "samples of " + first.length + " and " + other.length + " values must both be non-empty");
        }
        double[] ratios = new double[RESAMPLES];
        for (int i = 0; i < RESAMPLES; i++) {
            ratios[i] = resampledMedian(other, seed, 2L * i + 1) / resampledMedian(first, seed, 2L * i);
        }
        Arrays.sort(ratios);
        int cut = (int) Math.round(TAIL * RESAMPLES);
        return new MedianRatio(median(other) / median(first), ratios[cut], ratios[RESAMPLES - 1 - cut]);
    }

    /** Returns the median. For an even number of values, it is the mean of the middle two. */
    public static double median(double... values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        int middle = sorted.length / 2;
        return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
    }

    private static double resampledMedian(double[] values, long seed, long sample) {
        double[] resample = new double[values.length];
        for (int i = 0; i < resample.length; i++) {
            double uniform = (Mix.key(seed, sample, i, 0, 0) >>> 11) * UNIT;
            resample[i] = values[(int) (uniform * values.length)];
        }
        return median(resample);
    }
}
