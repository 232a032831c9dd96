package dev.lockstep.sweep;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import java.util.function.DoubleFunction;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.descriptive.StatisticalSummary;
import org.jspecify.annotations.Nullable;

/**
 * What runs with different seeds say of a figure. The interval is Student's: it covers the mean over all seeds in 95 of 100
 * sweeps, if the figure is distributed normally or the runs are many.
 *
 * @param runs number of runs that have the figure
 * @param mean their mean
 * @param standardDeviation of the sample; null for a single run
 * @param halfWidth half the width of the 95 % interval around the mean; null for a single run
 * @param least the figure is never below this, and neither is the interval; null if it may be anything
 * @param most the figure is never above this, and neither is the interval; null if it may be anything
 */
public record Estimate(
        long runs,
        double mean,
        @Nullable Double standardDeviation,
        @Nullable Double halfWidth,
        @Nullable Double least,
        @Nullable Double most) {

    private static final double UPPER_QUANTILE = 0.975;

    /** By number of runs. Each takes a search, and a sweep asks for the same one for each figure of each cell. */
    private static final LoadingCache<Long, Double> QUANTILES = CacheBuilder.newBuilder()
            .maximumSize(1_000)
            .build(CacheLoader.from(
                    runs -> new TDistribution(runs - 1.0).inverseCumulativeProbability(UPPER_QUANTILE)));

    /** An estimate of something that may be anything, such as a difference. */
    public Estimate(long runs, double mean, @Nullable Double standardDeviation, @Nullable Double halfWidth) {
        this(runs, mean, standardDeviation, halfWidth, null, null);
    }

    /**
     * The estimate of a figure of runs: counts, times and shares are not below 0, and shares not above 1.
     *
     * @param name name or alias of the metric
     * @param sample not empty
     */
    public static Estimate ofFigure(String name, StatisticalSummary sample) {
        return ofMetric(MetricRegistry.describe(name).unit(), sample);
    }

    /** The same for a metric of a known unit. */
    @Internal
    public static Estimate ofMetric(Metric.Unit unit, StatisticalSummary sample) {
        Estimate estimate = of(sample);
        return new Estimate(
                estimate.runs,
                estimate.mean,
                estimate.standardDeviation,
                estimate.halfWidth,
                sample.getMin() >= 0 ? 0.0 : null,
                unit == Metric.Unit.FRACTION && sample.getMax() <= 1 ? 1.0 : null);
    }

    /** The estimate from a sample, which is not empty. */
    public static Estimate of(StatisticalSummary sample) {
        long runs = sample.getN();
        if (runs == 1) {
            return new Estimate(1, sample.getMean(), null, null);
        }
        double deviation = sample.getStandardDeviation();
        double quantile = QUANTILES.getUnchecked(runs);
        return new Estimate(runs, sample.getMean(), deviation, quantile * deviation / Math.sqrt(runs));
    }

    /** Lower end of the interval, or null for a single run. */
    public @Nullable Double low() {
        if (halfWidth == null) {
            return null;
        }
        return least == null ? mean - halfWidth : Math.max(least, mean - halfWidth);
    }

    /** Upper end of the interval, or null for a single run. */
    public @Nullable Double high() {
        if (halfWidth == null) {
            return null;
        }
        return most == null ? mean + halfWidth : Math.min(most, mean + halfWidth);
    }

    /**
     * Mean and interval in words: {@code mean ± half width}, {@code mean (low to high)} where the mean is not in the middle,
     * or the mean alone.
     *
     * @param number writes a number
     */
    public String text(DoubleFunction<String> number) {
        Double low = low();
        Double high = high();
        if (halfWidth == null || low == null || high == null) {
            return number.apply(mean);
        }
        return isCut()
                ? number.apply(mean) + " (" + number.apply(low) + " to " + number.apply(high) + ")"
                : number.apply(mean) + " ± " + number.apply(halfWidth);
    }

    /** Whether the interval ends at what the figure can be at least or at most, so that the mean is not in its middle. */
    public boolean isCut() {
        return halfWidth != null
                && ((least != null && mean - halfWidth < least) || (most != null && mean + halfWidth > most));
    }
}
