package dev.lockstep.report;

import org.apache.commons.math3.stat.descriptive.DescriptiveStatistics;
import org.jspecify.annotations.Nullable;

/**
 * Summary statistics of a sample. Percentiles are interpolated as in commons-math3's default (Hyndman and Fan, 1996,
 * type 6).
 *
 * @param count the number of values
 * @param mean the arithmetic mean
 * @param standardDeviation the sample standard deviation; 0 for a single value
 * @param min the minimum
 * @param p1 the 1st percentile
 * @param p10 the 10th percentile
 * @param p25 the lower quartile
 * @param p50 the median
 * @param p75 the upper quartile
 * @param p90 the 90th percentile
 * @param p95 the 95th percentile
 * @param p99 the 99th percentile
 * @param p999 the 99.9th percentile
 * @param max the maximum
 */
public record Spread(
        long count,
        double mean,
        double standardDeviation,
        double min,
        double p1,
        double p10,
        double p25,
        double p50,
        double p75,
        double p90,
        double p95,
        double p99,
        double p999,
        double max) {

    /** Computes the statistics of one or more values. */
    public static Spread of(double... values) {
        DescriptiveStatistics statistics = new DescriptiveStatistics(values);
        return new Spread(
                statistics.getN(),
                statistics.getMean(),
                statistics.getStandardDeviation(),
                statistics.getMin(),
                statistics.getPercentile(1),
                statistics.getPercentile(10),
                statistics.getPercentile(25),
                statistics.getPercentile(50),
                statistics.getPercentile(75),
                statistics.getPercentile(90),
                statistics.getPercentile(95),
                statistics.getPercentile(99),
                statistics.getPercentile(99.9),
                statistics.getMax());
    }

    /** Returns the statistics of a number of trials, or null unless each has a value: those without one are often the worst. */
    public static @Nullable Spread ofAll(int trials, double[] values) {
        return values.length == 0 || values.length < trials ? null : of(values);
    }

    /** Returns the standard error of the mean, assuming that the values are independent. */
    public double standardError() {
        return standardDeviation / Math.sqrt(count);
    }
}
