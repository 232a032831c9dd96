package dev.lockstep.study.real;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.ranking.NaturalRanking;

/**
 * Spearman's rank correlation of two time series of non-negative values, and a test of whether they are related.
 *
 * @param probability the one-sided p-value of the correlation of the prewhitened series. Neighbouring seconds are not
 *     independent, so a test of the ranks themselves would find unrelated drifts significant
 */
record RankCorrelation(double coefficient, double probability) {

    /** Values below this fraction of the maximum, including 0, are about equal on the logarithmic scale. */
    private static final double FLOOR = 0.01;

    /** One sample is lost to the lag, one to each fitted model, and two to the correlation. */
    private static final int LOST_SAMPLES = 5;

    /** Returns the correlation of two series of equal length. It is 0 if either is constant. */
    static RankCorrelation of(double[] first, double[] second) {
        NaturalRanking ranking = new NaturalRanking();
        double coefficient = pearson(ranking.rank(first), ranking.rank(second));
        int freedom = first.length - LOST_SAMPLES;
        if (coefficient == 0 || freedom < 1) {
            return new RankCorrelation(coefficient, 1);
        }
        double r = pearson(prewhitened(first), prewhitened(second));
        double t = r * Math.sqrt(freedom / Math.max(1 - r * r, Math.ulp(1.0)));
        return new RankCorrelation(coefficient, new TDistribution(null, freedom).cumulativeProbability(-t));
    }

    /** Returns the part of each value's logarithm that the previous one does not predict: the residuals of AR(1). */
    private static double[] prewhitened(double[] values) {
        double floor = FLOOR * Arrays.stream(values).max().orElseThrow();
        double[] x = centered(Arrays.stream(values)
                .map(value -> Math.log(Math.max(0, value) + floor))
                .toArray());
        double memory = product(x, x, 1) / product(x, x, 0);
        return IntStream.range(1, x.length)
                .mapToDouble(i -> x[i] - memory * x[i - 1])
                .toArray();
    }

    private static double pearson(double[] first, double[] second) {
        double[] x = centered(first);
        double[] y = centered(second);
        double scale = Math.sqrt(product(x, x, 0) * product(y, y, 0));
        return scale > 0 ? product(x, y, 0) / scale : 0;
    }

    private static double[] centered(double[] values) {
        double mean = Arrays.stream(values).average().orElseThrow();
        return Arrays.stream(values).map(value -> value - mean).toArray();
    }

    private static double product(double[] x, double[] y, int lag) {
        double sum = 0;
        for (int i = lag; i < x.length; i++) {
            sum += x[i] * y[i - lag];
        }
        return sum;
    }
}
