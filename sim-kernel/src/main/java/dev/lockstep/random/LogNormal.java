package dev.lockstep.random;

/**
 * The log-normal distribution, a common fit for latencies.
 *
 * @param logMean the mean of the natural logarithm; its exponential is the median
 * @param logDeviation the standard deviation of the natural logarithm, at least 0
 */
public record LogNormal(double logMean, double logDeviation) implements Distribution {

    /** The 90th percentile of the standard normal distribution. */
    private static final double NORMAL_P90 = 1.2815515655446004;

    public LogNormal {
        Require.finite("logMean", logMean);
        Require.notNegative("logDeviation", logDeviation);
    }

    /**
     * Returns the log-normal distribution with the given median and 90th percentile.
     *
     * @throws IllegalArgumentException unless {@code 0 < median <= p90}
     */
    public static LogNormal ofPercentiles(double median, double p90) {
        Require.positive("median", median);
        Require.positive("p90", p90);
        if (p90 < median) {
            throw new IllegalArgumentException("p90=" + p90 + " must not be below median=" + median);
        }
        double logMedian = StrictMath.log(median);
        return new LogNormal(logMedian, (StrictMath.log(p90) - logMedian) / NORMAL_P90);
    }

    @Override
    public double sample(long bits) {
        return FastExp.of(logMean + logDeviation * Ziggurat.normal(bits));
    }

    @Override
    public double mean() {
        return StrictMath.exp(logMean + logDeviation * logDeviation / 2);
    }
}
