package dev.lockstep.tuning;

import java.util.Arrays;
import org.apache.commons.math3.stat.StatUtils;

/**
 * The Sobol indices of a model's predictions, with all settings of the search space equally likely. A prediction is a
 * sum of products with one factor per parameter, so the indices are exact sums and need no sampling.
 */
final class VarianceDecomposition {

    private final int dimensions;
    /** By parameter, observation and level: the factor divided by its mean, minus 1. */
    private final double[][][] deviations;

    private final double[] alone;
    private final double[] total;
    private final double[][] pairs;
    private double variance;

    VarianceDecomposition(SearchSpace space, GaussianProcess process) {
        dimensions = space.dimensions();
        deviations = new double[dimensions][][];
        alone = new double[dimensions];
        total = new double[dimensions];
        pairs = new double[dimensions][dimensions];
        double[] terms = process.coefficients();
        for (int dimension = 0; dimension < dimensions; dimension++) {
            double[][] factors =
                    process.factors(dimension, space.levels(dimension).coordinates());
            deviations[dimension] = new double[terms.length][];
            for (int a = 0; a < terms.length; a++) {
                double mean = StatUtils.mean(factors[a]);
                terms[a] *= mean;
                deviations[dimension][a] =
                        Arrays.stream(factors[a]).map(one -> one / mean - 1).toArray();
            }
        }
        for (int a = 0; a < terms.length; a++) {
            for (int b = 0; b <= a; b++) {
                add((a == b ? 1 : 2) * terms[a] * terms[b], covariances(a, b));
            }
        }
    }

    /** Returns the covariance of the relative factors of two observations, for each parameter. */
    private double[] covariances(int a, int b) {
        double[] covariances = new double[dimensions];
        for (int dimension = 0; dimension < dimensions; dimension++) {
            double[] first = deviations[dimension][a];
            double[] second = deviations[dimension][b];
            for (int level = 0; level < first.length; level++) {
                covariances[dimension] += first[level] * second[level] / first.length;
            }
        }
        return covariances;
    }

    /** A set of parameters contributes the weight times the product of their covariances. */
    private void add(double weight, double[] covariances) {
        double all = 1;
        for (double covariance : covariances) {
            all *= 1 + covariance;
        }
        variance += weight * (all - 1);
        for (int first = 0; first < dimensions; first++) {
            double own = weight * covariances[first];
            alone[first] += own;
            total[first] += own * all / (1 + covariances[first]);
            for (int second = first + 1; second < dimensions; second++) {
                pairs[first][second] += own * covariances[second];
            }
        }
    }

    /** Returns the first-order index: the fraction of the variance that a parameter causes alone. */
    double alone(int dimension) {
        return fraction(alone[dimension]);
    }

    /** Returns the total index, which includes all interactions of the parameter. */
    double total(int dimension) {
        return fraction(total[dimension]);
    }

    /** Returns the second-order index of two parameters, for {@code first < second}. */
    double pair(int first, int second) {
        return fraction(pairs[first][second]);
    }

    private double fraction(double part) {
        return Math.clamp(part / variance, 0, 1);
    }
}
