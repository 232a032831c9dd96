package dev.lockstep.statistics;

import org.apache.commons.math3.stat.StatUtils;

/**
 * A sample of batch means that are neither independent nor normal. This is typical of queueing delays, where a few long
 * busy periods dominate the mean, and makes the upper bound of a Student's t interval too low. The interval is
 * therefore widened for autocorrelation and skewness (Tafazzoli and Wilson, "N-Skart: a nonsequential skewness- and
 * autoregression-adjusted batch-means procedure for simulation analysis", IEEE Transactions on Automatic Control 56(2),
 * 2011).
 */
final class SkewedSample {

    /** The cap on the estimated autocorrelation. Beyond it, the batches carry almost no information about the mean. */
    private static final double MAX_CORRELATION = 0.9;

    private static final double NO_SKEWNESS = 1e-6;

    private final int count;
    private final double correlation;
    private final double skewness;

    /** Creates a sample of values or of regression residuals. */
    SkewedSample(double... values) {
        count = values.length;
        double mean = StatUtils.mean(values);
        double squares = 0;
        double cubes = 0;
        double products = 0;
        for (int i = 0; i < count; i++) {
            double difference = values[i] - mean;
            squares += difference * difference;
            cubes += difference * difference * difference;
            products += i == 0 ? 0 : difference * (values[i - 1] - mean);
        }
        boolean isConstant = squares == 0;
        double raw = isConstant ? 0 : products / squares;
        // Correct the downward small-sample bias of the estimate.
        double unbiased = isConstant ? 0 : raw + (1 + 3 * Math.max(0, raw)) / count;
        correlation = Math.clamp(unbiased, 0, MAX_CORRELATION);
        double variance = squares / (count - 1);
        skewness = isConstant ? 0 : cubes / Math.pow(variance, 1.5) * count / ((count - 1.0) * (count - 2));
    }

    /** Returns the variance inflation factor of the mean, relative to independent values. */
    double inflation() {
        return (1 + correlation) / (1 - correlation);
    }

    /**
     * Returns the half-width of the confidence interval, taken from the longer side of the asymmetric interval.
     *
     * @param error the standard error under the assumption of independence
     * @param degreesOfFreedom its degrees of freedom
     */
    double halfWidth(double error, int degreesOfFreedom, double confidence) {
        double quantile = StudentQuantiles.of(degreesOfFreedom, (1 + confidence) / 2);
        double side = Math.max(adjustedQuantile(quantile), -adjustedQuantile(-quantile));
        return side * error * Math.sqrt(inflation());
    }

    /** Adjusts a quantile of Student's t for skewness, using a Cornish-Fisher expansion. */
    private double adjustedQuantile(double quantile) {
        double beta = skewness / (6 * Math.sqrt(count));
        return Math.abs(beta) < NO_SKEWNESS
                ? quantile
                : (StrictMath.cbrt(1 + 6 * beta * (quantile - beta)) - 1) / (2 * beta);
    }
}
