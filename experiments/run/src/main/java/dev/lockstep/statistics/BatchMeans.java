package dev.lockstep.statistics;

import org.apache.commons.math3.stat.StatUtils;

/**
 * The tail of a series, regrouped into a few long batches of equal length. Any remainder is dropped from the beginning.
 */
final class BatchMeans {

    /**
     * The significance threshold, in standard errors. About 1 in 500 initially empty M/M/1 queues exceeds it with an
     * early busy period.
     */
    private static final double SIGNIFICANT_ERRORS = 8;

    private final double[][] columns;
    private final int firstBatch;
    /** The column whose mean is estimated. */
    private final int main;

    /**
     * Regroups a series.
     *
     * @param from the first short batch that may be used
     * @param count the number of long batches
     * @param main the column whose mean is estimated: 0 for the series itself, otherwise a control variate
     */
    BatchMeans(ObservationSeries series, int from, int count, int main) {
        this.main = main;
        int length = (series.batches() - from) / count;
        firstBatch = series.batches() - count * length;
        columns = new double[1 + series.controls()][count];
        for (int column = 0; column < columns.length; column++) {
            for (int batch = 0; batch < count; batch++) {
                double sum = 0;
                for (int part = 0; part < length; part++) {
                    sum += series.mean(firstBatch + batch * length + part, column);
                }
                columns[column][batch] = sum / length;
            }
        }
    }

    int count() {
        return columns[0].length;
    }

    /** Returns the index of the first short batch in use. */
    int firstBatch() {
        return firstBatch;
    }

    double[] column(int column) {
        return columns[column].clone();
    }

    double mean() {
        return StatUtils.mean(columns[main]);
    }

    /** Returns the standard deviation of the long batch means. */
    double deviation() {
        return Math.sqrt(StatUtils.variance(columns[main]));
    }

    /** Returns the lag-1 autocorrelation of the long batch means, or 0 if all are equal. */
    double lagOneCorrelation() {
        double mean = mean();
        double squares = 0;
        double products = 0;
        for (int batch = 0; batch < count(); batch++) {
            double difference = columns[main][batch] - mean;
            squares += difference * difference;
            if (batch > 0) {
                products += difference * (columns[main][batch - 1] - mean);
            }
        }
        return squares == 0 ? 0 : products / squares;
    }

    /** Returns the long batch means as a sample. */
    SkewedSample sample() {
        return new SkewedSample(columns[main]);
    }

    /**
     * Returns whether the first {@code before} short batches differ significantly from those in use, allowing for the
     * fact that they were selected for being different.
     */
    boolean differsSignificantly(ObservationSeries series, int before) {
        double sum = 0;
        for (int batch = 0; batch < before; batch++) {
            sum += series.mean(batch, main);
        }
        double rest = series.batches() - firstBatch;
        double error = Math.sqrt(longRunVariance(series) * (1.0 / before + 1 / rest));
        return Math.abs(sum / before - mean()) > SIGNIFICANT_ERRORS * error;
    }

    /** Returns the effective sample size, as a number of independent short batches. */
    double effectiveSampleSize(ObservationSeries series) {
        double[] shorts = new double[series.batches() - firstBatch];
        for (int batch = 0; batch < shorts.length; batch++) {
            shorts[batch] = series.mean(firstBatch + batch, main);
        }
        double variance = longRunVariance(series);
        return variance == 0 ? shorts.length : shorts.length * StatUtils.variance(shorts) / variance;
    }

    /** Returns the long-run variance: the variance of the mean of many short batches, multiplied by their number. */
    private double longRunVariance(ObservationSeries series) {
        double length = (series.batches() - firstBatch) / (double) count();
        return deviation() * deviation() * sample().inflation() * length;
    }
}
