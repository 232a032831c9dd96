package dev.lockstep.statistics;

import java.util.Optional;
import org.apache.commons.math3.stat.regression.OLSMultipleLinearRegression;

/**
 * The steady-state mean of a series, with a confidence interval that accounts for autocorrelation and skewness. The
 * observations after the warm-up are grouped into batches, whose means are treated as a {@link SkewedSample}.
 *
 * <p>The warm-up is the prefix that MSER-5 truncates, provided that it differs significantly from the rest. Otherwise
 * nothing is truncated, because the rule tends to cut where values happen to be large, which would bias the mean
 * downward.
 *
 * <p>If the series has control variates, the batch means are regressed on their deviations from their true means, which
 * removes the variance they explain (Lavenberg and Welch, "A perspective on the use of control variables to increase
 * the efficiency of Monte Carlo simulations", Management Science 27, 1981).
 *
 * @param mean the estimated mean
 * @param halfWidth the half-width of the confidence interval
 * @param confidence the confidence level, such as 0.99
 * @param observations the number of observations that the mean is based on
 * @param warmUpObservations the number of earlier observations that were excluded
 * @param warmUpEndNanos the time of the last excluded observation, or 0 if there is none
 * @param batches the number of batches that the interval is based on
 * @param lagOneCorrelation the lag-1 autocorrelation of the batch means
 * @param isSettled whether the end of the warm-up was found and the run is long compared with its correlation time. If
 *     false, the interval is too narrow and a longer run is needed
 */
public record SteadyState(
        double mean,
        double halfWidth,
        double confidence,
        long observations,
        long warmUpObservations,
        long warmUpEndNanos,
        int batches,
        double lagOneCorrelation,
        boolean isSettled) {

    /** More batches barely narrow the interval, and are more strongly correlated. */
    private static final int MAX_BATCHES = 20;

    private static final int MIN_BATCHES = 8;
    /** Control variates are nearly uncorrelated, so they allow more batches. */
    private static final int CONTROL_BATCHES = 64;
    /** The minimum effective sample size for a reliable interval. */
    private static final double MIN_EFFECTIVE_SAMPLE_SIZE = 50;

    /**
     * Estimates the steady state of a series.
     *
     * @param confidence the confidence level, between 0 and 1
     * @param controlMeans the true means of the control variates to use, starting with the first
     * @return the estimate, or empty if there are fewer than about 80 observations
     */
    public static Optional<SteadyState> of(ObservationSeries series, double confidence, double... controlMeans) {
        if (controlMeans.length > series.controls()) {
            throw new IllegalArgumentException(
                    "controlMeans=" + controlMeans.length + " must not be more than controls=" + series.controls());
        }
        if (series.batches() < 2 * MIN_BATCHES) {
            return Optional.empty();
        }
        int warmUp = WarmUp.batches(series);
        boolean isEndFound = warmUp < series.batches() / 2;
        BatchMeans means = means(series, warmUp);
        if (warmUp > 0 && isEndFound && !means.differsSignificantly(series, warmUp)) {
            means = means(series, 0);
        }
        boolean isSettled = isEndFound && means.effectiveSampleSize(series) >= MIN_EFFECTIVE_SAMPLE_SIZE;
        Estimate estimate = controlMeans.length == 0 ? plain(means) : controlled(means, controlMeans);
        return Optional.of(of(series, means, controlMeans.length, estimate, confidence, isSettled));
    }

    private static BatchMeans means(ObservationSeries series, int from) {
        return new BatchMeans(series, from, Math.min(MAX_BATCHES, series.batches() - from), 0);
    }

    /** A mean, its standard error, and the residuals of the batches. */
    private record Estimate(double mean, double error, SkewedSample residuals) {}

    /**
     * Assembles the result.
     *
     * @param controls the number of control variates that the estimate uses
     */
    private static SteadyState of(
            ObservationSeries series,
            BatchMeans means,
            int controls,
            Estimate estimate,
            double confidence,
            boolean isSettled) {
        int first = means.firstBatch();
        int degreesOfFreedom = means.count() - 1 - controls;
        return new SteadyState(
                estimate.mean(),
                estimate.residuals().halfWidth(estimate.error(), degreesOfFreedom, confidence),
                confidence,
                (series.batches() - first) * series.batchSize(),
                first * series.batchSize(),
                first == 0 ? 0 : series.endNanos(first - 1),
                means.count(),
                means.lagOneCorrelation(),
                isSettled);
    }

    /**
     * Estimates the mean of a control variate over the whole series, with a batch-means interval. Callers should check
     * that the interval covers the assumed mean: a wrong assumption silently biases the controlled estimate.
     *
     * @param control the zero-based index of the control variate
     * @param confidence the confidence level, between 0 and 1
     * @return the estimate, or empty if there are too few observations
     */
    public static Optional<SteadyState> ofControl(ObservationSeries series, int control, double confidence) {
        if (series.batches() < CONTROL_BATCHES) {
            return Optional.empty();
        }
        BatchMeans means = new BatchMeans(series, 0, CONTROL_BATCHES, 1 + control);
        return Optional.of(of(series, means, 0, plain(means), confidence, true));
    }

    /** Returns the lower bound of the interval. */
    public double low() {
        return mean - halfWidth;
    }

    /** Returns the upper bound of the interval. */
    public double high() {
        return mean + halfWidth;
    }

    /** Returns whether the interval contains {@code value}. */
    public boolean covers(double value) {
        return low() <= value && value <= high();
    }

    private static Estimate plain(BatchMeans means) {
        return new Estimate(means.mean(), means.deviation() / Math.sqrt(means.count()), means.sample());
    }

    /** Returns the intercept of the regression on the control variates, with its standard error. */
    private static Estimate controlled(BatchMeans means, double[] controlMeans) {
        double[] values = means.column(0);
        double[][] controls = new double[values.length][controlMeans.length];
        for (int control = 0; control < controlMeans.length; control++) {
            double[] observed = means.column(1 + control);
            for (int batch = 0; batch < values.length; batch++) {
                controls[batch][control] = observed[batch] / controlMeans[control] - 1;
            }
        }
        OLSMultipleLinearRegression regression = new OLSMultipleLinearRegression();
        regression.newSampleData(values, controls);
        return new Estimate(
                regression.estimateRegressionParameters()[0],
                regression.estimateRegressionParametersStandardErrors()[0],
                new SkewedSample(regression.estimateResiduals()));
    }
}
