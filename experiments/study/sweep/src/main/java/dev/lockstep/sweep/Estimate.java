package dev.lockstep.sweep;

import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.statistics.StudentQuantiles;
import java.util.function.DoubleFunction;
import org.apache.commons.math3.stat.descriptive.StatisticalSummary;
import org.jspecify.annotations.Nullable;

/**
 * The mean of a metric over runs with different seeds, with its 95% confidence interval. The interval uses Student's t
 * distribution, so it is valid if the metric is normally distributed or the sample is large.
 *
 * @param runs the number of runs that reported the metric
 * @param mean the sample mean
 * @param standardDeviation the sample standard deviation; null for a single run
 * @param halfWidth the half-width of the confidence interval; null for a single run or a bound
 * @param least the lower bound of the metric, to which the interval is clamped; null if unbounded
 * @param most the upper bound of the metric, to which the interval is clamped; null if unbounded
 * @param bound how the true mean relates to {@code mean} if a run ended before the wait that it measures; otherwise null
 * @param unreliable why the interval may miss the true mean far more often than in 5% of the samples; otherwise null
 */
public record Estimate(
        long runs,
        double mean,
        @Nullable Double standardDeviation,
        @Nullable Double halfWidth,
        @Nullable Double least,
        @Nullable Double most,
        @Nullable Bound bound,
        @Nullable Unreliable unreliable) {

    /** What a mean of censored values says about the true mean. */
    public enum Bound {
        /** The true mean is higher. */
        LOWER,
        /** The true mean is lower, as for a difference from a lower bound. */
        UPPER,
        /** Nothing, as for a difference between two lower bounds. */
        UNKNOWN
    }

    /** A reason why the seeds may have missed a mode of the metric. */
    public enum Unreliable {
        /** The metric depends on the region of an elected leader, and there are fewer than 20 seeds. */
        LEADER_REGION("the value depends on the region in which the leader is elected; use at least "
                + MetricSample.SEEDS_FOR_MODES + " seeds"),
        /** The percentile is next to a cliff in the latency distribution, which too few runs have crossed. */
        CLIFF("a few more or fewer slow requests would double or halve the percentile; use longer runs or more seeds");

        private final String explanation;

        Unreliable(String explanation) {
            this.explanation = explanation;
        }

        /** Returns the cause and the remedy. */
        public String explanation() {
            return explanation;
        }
    }

    private static final double UPPER_QUANTILE = 0.975;

    @Internal
    public Estimate {}

    /** Creates an estimate that is neither a bound nor unreliable. */
    public Estimate(
            long runs,
            double mean,
            @Nullable Double standardDeviation,
            @Nullable Double halfWidth,
            @Nullable Double least,
            @Nullable Double most) {
        this(runs, mean, standardDeviation, halfWidth, least, most, null, null);
    }

    /** Creates an estimate of an unbounded quantity, such as a difference. */
    public Estimate(long runs, double mean, @Nullable Double standardDeviation, @Nullable Double halfWidth) {
        this(runs, mean, standardDeviation, halfWidth, null, null);
    }

    /** Returns the estimate of a metric. The interval is clamped at 0 if no value is negative, and at 1 if the metric is a fraction. */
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

    /** Returns an unclamped estimate from a non-empty sample. */
    public static Estimate of(StatisticalSummary sample) {
        long runs = sample.getN();
        if (runs == 1) {
            return new Estimate(1, sample.getMean(), null, null);
        }
        double deviation = sample.getStandardDeviation();
        double quantile = StudentQuantiles.of(runs - 1, UPPER_QUANTILE);
        return new Estimate(runs, sample.getMean(), deviation, quantile * deviation / Math.sqrt(runs));
    }

    /** Returns a copy with these marks. A bound has no interval. */
    @Internal
    public Estimate marked(@Nullable Bound asBound, @Nullable Unreliable reason) {
        return new Estimate(
                runs,
                mean,
                standardDeviation,
                asBound == null ? halfWidth : null,
                least,
                most,
                asBound,
                runs > 1 ? reason : null);
    }

    /** Returns the same in another unit, such as percent. The factor is positive. */
    @Internal
    public Estimate times(double factor) {
        return new Estimate(
                runs,
                factor * mean,
                times(factor, standardDeviation),
                times(factor, halfWidth),
                times(factor, least),
                times(factor, most),
                bound,
                unreliable);
    }

    private static @Nullable Double times(double factor, @Nullable Double value) {
        return value == null ? null : (Double) (factor * value);
    }

    /** Returns whether the true mean is higher, because the value of some run is only a lower bound. */
    public boolean isLowerBound() {
        return bound == Bound.LOWER;
    }

    /** Returns the lower confidence limit, or null for a single run or a bound. */
    public @Nullable Double low() {
        if (halfWidth == null) {
            return null;
        }
        return least == null ? mean - halfWidth : Math.max(least, mean - halfWidth);
    }

    /** Returns the upper confidence limit, or null for a single run or a bound. */
    public @Nullable Double high() {
        if (halfWidth == null) {
            return null;
        }
        return most == null ? mean + halfWidth : Math.min(most, mean + halfWidth);
    }

    /**
     * Formats the estimate as {@code mean ± half-width}, as {@code mean (low to high)} if the interval is clamped, or
     * as the mean alone for a single run. A lower bound is {@code above mean}, and an unreliable interval says so.
     *
     * @param number formats each number
     */
    public String text(DoubleFunction<String> number) {
        return meanText(number) + intervalText(number) + intervalMark();
    }

    /** Formats the interval that follows the mean; empty if there is none. */
    String intervalText(DoubleFunction<String> number) {
        Double low = low();
        Double high = high();
        if (halfWidth == null || low == null || high == null) {
            return "";
        }
        return isCut() ? " (" + number.apply(low) + " to " + number.apply(high) + ")" : " ± " + number.apply(halfWidth);
    }

    /** Formats the mean without its interval, and says if it is a bound. */
    @Internal
    public String meanText(DoubleFunction<String> number) {
        if (bound == null) {
            return number.apply(mean);
        }
        return switch (bound) {
            case LOWER -> (most != null && mean >= most ? "" : "above ") + number.apply(mean);
            case UPPER -> "below " + number.apply(mean);
            case UNKNOWN -> "unknown";
        };
    }

    /** Returns the suffix of an unreliable interval, or an empty string. */
    @Internal
    public String intervalMark() {
        return unreliable == null || halfWidth == null ? "" : " (unreliable)";
    }

    /** Returns whether the interval is clamped to a bound of the metric, and is therefore not centered on the mean. */
    public boolean isCut() {
        return halfWidth != null
                && ((least != null && mean - halfWidth < least) || (most != null && mean + halfWidth > most));
    }
}
