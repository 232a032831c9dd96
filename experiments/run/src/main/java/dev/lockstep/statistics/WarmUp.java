package dev.lockstep.statistics;

/**
 * Detects the end of the warm-up with MSER-5, the marginal standard error rule on batches of five (White, "An effective
 * truncation heuristic for bias reduction in simulation output", Simulation 69, 1997). It truncates the prefix that
 * minimizes the standard error of the remaining mean, computed as if the batches were independent.
 *
 * <p>For example, if the batches average 900, 500 and 100 ms, and then stay near 2 ms, it drops three.
 */
final class WarmUp {

    private WarmUp() {}

    /**
     * Returns the number of batches to truncate. The second half is not searched, because a few batches may be similar
     * by chance. A result of half the batches means that no end was found.
     */
    static int batches(ObservationSeries series) {
        int count = series.batches();
        int best = count / 2;
        double smallest = Double.POSITIVE_INFINITY;
        double mean = 0;
        double squares = 0;
        // Iterate backwards, so that each step adds one batch (Welford, 1962).
        for (int batch = count - 1; batch >= 0; batch--) {
            int rest = count - batch;
            double difference = series.mean(batch, 0) - mean;
            mean += difference / rest;
            squares += difference * (series.mean(batch, 0) - mean);
            double error = squares / ((double) rest * rest);
            if (batch <= count / 2 && error <= smallest) {
                smallest = error;
                best = batch;
            }
        }
        return best;
    }
}
