package dev.lockstep.sweep;

import dev.lockstep.node.Internal;
import java.util.Arrays;
import java.util.List;
import org.apache.commons.math3.distribution.BinomialDistribution;
import org.apache.commons.math3.stat.descriptive.rank.Percentile;
import org.apache.commons.math3.stat.descriptive.rank.Percentile.EstimationType;
import org.jspecify.annotations.Nullable;

/**
 * A quantile of a metric over seeds, with a nonparametric confidence interval. The number of runs below the true
 * quantile is binomial, which determines the order statistics that bound the interval. The only assumption is that the
 * values are dense near the quantile.
 *
 * @param share the quantile level; 0.5 is the median
 * @param value the sample quantile
 * @param interval the 95% confidence interval; null if there are fewer runs than {@link #runsNeeded}, or it depends on a lower bound
 * @param lowerBound whether the true quantile may be higher, because the values of some runs are only lower bounds
 */
public record QuantileEstimate(
        double share, double value, @Nullable Interval interval, boolean lowerBound) {

    private static final double ONE_SIDED_LEVEL = 0.975;

    @Internal
    public QuantileEstimate {}

    /** Creates an estimate that is not a lower bound. */
    public QuantileEstimate(double share, double value, @Nullable Interval interval) {
        this(share, value, interval, false);
    }

    /** Estimates a quantile from a non-empty sample that may include lower bounds. */
    @Internal
    public static QuantileEstimate of(List<Measured> sample, double share) {
        QuantileEstimate lowest =
                of(sample.stream().mapToDouble(Measured::value).toArray(), share);
        QuantileEstimate highest =
                of(sample.stream().mapToDouble(Measured::highestPossible).toArray(), share);
        return lowest.equals(highest)
                ? lowest
                : new QuantileEstimate(share, lowest.value, null, highest.value > lowest.value);
    }

    /** Returns this quantile of a number of runs, with the marks of a mean. */
    @Internal
    public Estimate estimate(long runs, Estimate.@Nullable Unreliable unreliable) {
        return (interval == null ? new Estimate(runs, value, null, null) : interval.around(value, runs))
                .marked(lowerBound ? Estimate.Bound.LOWER : null, unreliable);
    }

    /** Estimates a quantile from a non-empty sample. */
    @Internal
    public static QuantileEstimate of(double[] values, double share) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        Percentile percentile = new Percentile().withEstimationType(EstimationType.R_7);
        double value = percentile.evaluate(sorted, 100 * share);
        if (values.length < runsNeeded(share)) {
            return new QuantileEstimate(share, value, null);
        }
        double[] mirrored = new double[sorted.length];
        for (int i = 0; i < sorted.length; i++) {
            mirrored[i] = -sorted[sorted.length - 1 - i];
        }
        return new QuantileEstimate(
                share, value, new Interval(lowerLimit(sorted, share), -lowerLimit(mirrored, 1 - share)));
    }

    /**
     * Returns the minimum sample size for an interval. With fewer runs, all values fall on one side of the quantile too
     * often.
     */
    public static int runsNeeded(double share) {
        return (int) Math.ceil(Math.log(1 - ONE_SIDED_LEVEL) / Math.log(Math.max(share, 1 - share)));
    }

    /**
     * Returns a one-sided 97.5% lower confidence limit. Order statistic r lies below the quantile if at least r runs
     * do. Because ranks are discrete, the limit is interpolated between two order statistics: given exactly r runs
     * below the quantile, its distances to order statistics r and r + 1 are approximately exponential, with rates r /
     * share and (n - r) / (1 - share).
     */
    private static double lowerLimit(double[] sorted, double share) {
        int n = sorted.length;
        BinomialDistribution below = new BinomialDistribution(null, n, share);
        int rank = 1;
        while (1 - below.cumulativeProbability(rank) >= ONE_SIDED_LEVEL) {
            rank++;
        }
        double needed = (ONE_SIDED_LEVEL - (1 - below.cumulativeProbability(rank))) / below.probability(rank);
        double rateBelow = rank / share;
        double rateAbove = (n - rank) / (1 - share);
        double weight = rateAbove * (1 - needed) / (rateAbove * (1 - needed) + rateBelow * needed);
        return sorted[rank - 1] + weight * (sorted[rank] - sorted[rank - 1]);
    }
}
