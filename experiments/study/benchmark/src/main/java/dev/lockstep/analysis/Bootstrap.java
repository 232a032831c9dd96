package dev.lockstep.analysis;

import dev.lockstep.sweep.Interval;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.apache.commons.math3.distribution.NormalDistribution;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.descriptive.DescriptiveStatistics;
import org.apache.commons.math3.stat.descriptive.rank.Percentile;
import org.apache.commons.math3.stat.descriptive.rank.Percentile.EstimationType;
import org.jspecify.annotations.Nullable;

/**
 * The bias-corrected and accelerated (BCa) bootstrap confidence interval of a mean. Unlike the t interval, it reflects
 * the skewness of the sample.
 *
 * <p>Bootstrap intervals are too narrow for small samples, because they lack Bessel's correction and the heavier tails
 * of the t distribution. This class widens the quantiles by both factors. Otherwise a nominal 95% interval would have
 * 90% coverage at ten runs.
 */
final class Bootstrap {

    /** The minimum sample size. Coverage is too low with fewer runs. */
    static final int MIN_SAMPLE_SIZE = 8;

    private static final int RESAMPLES = 4_000;
    /** An arbitrary fixed seed, which makes the interval a deterministic function of the sample. */
    private static final long SEED = 0x5EED;

    private static final double UPPER = 0.975;
    private static final NormalDistribution NORMAL = new NormalDistribution(null, 0, 1);

    private Bootstrap() {}

    /** Returns the 95% confidence interval of the mean, or null if there are too few values. */
    static @Nullable Interval ofMean(double[] values) {
        if (values.length < MIN_SAMPLE_SIZE) {
            return null;
        }
        DescriptiveStatistics sample = new DescriptiveStatistics(values);
        double mean = sample.getMean();
        if (sample.getMin() == sample.getMax()) {
            return new Interval(mean, mean);
        }
        double[] means = means(values);
        int n = values.length;
        double bias = NORMAL.inverseCumulativeProbability(fractionBelow(means, mean));
        double criticalValue =
                Math.sqrt(n / (n - 1.0)) * new TDistribution(null, n - 1).inverseCumulativeProbability(UPPER);
        double acceleration = acceleration(values, mean);
        Percentile percentile = new Percentile().withEstimationType(EstimationType.R_6);
        percentile.setData(means);
        return new Interval(
                percentile.evaluate(percent(bias, -criticalValue, acceleration)),
                percentile.evaluate(percent(bias, criticalValue, acceleration)));
    }

    private static double[] means(double[] values) {
        SplittableRandom random = new SplittableRandom(SEED);
        double[] means = new double[RESAMPLES];
        for (int resample = 0; resample < RESAMPLES; resample++) {
            double sum = 0;
            for (int i = 0; i < values.length; i++) {
                sum += values[random.nextInt(values.length)];
            }
            means[resample] = sum / values.length;
        }
        Arrays.sort(means);
        return means;
    }

    /**
     * Returns the fraction of bootstrap means below the sample mean, counting ties as half. The result is never 0 or 1.
     */
    private static double fractionBelow(double[] means, double mean) {
        double below = 0;
        for (double one : means) {
            below += one < mean ? 1 : one == mean ? 0.5 : 0;
        }
        return Math.min(means.length - 1.0, Math.max(1, below)) / means.length;
    }

    /**
     * Returns the acceleration, which is one sixth of the skewness of the jackknife estimates. For a mean, it can be
     * computed directly from the values.
     */
    private static double acceleration(double[] values, double mean) {
        double squares = 0;
        double cubes = 0;
        for (double value : values) {
            double distance = value - mean;
            squares += distance * distance;
            cubes += distance * distance * distance;
        }
        return cubes / (6 * Math.pow(squares, 1.5));
    }

    private static double percent(double bias, double criticalValue, double acceleration) {
        double shifted = bias + criticalValue;
        double percent = 100 * NORMAL.cumulativeProbability(bias + shifted / (1 - acceleration * shifted));
        // Clamp to the range that the bootstrap means can resolve.
        return Math.min(100, Math.max(100.0 / (RESAMPLES + 1), percent));
    }
}
