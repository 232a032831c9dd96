package dev.lockstep.tuning;

import java.util.Arrays;
import java.util.List;
import org.apache.commons.math3.linear.Array2DRowRealMatrix;
import org.apache.commons.math3.linear.ArrayRealVector;
import org.apache.commons.math3.linear.CholeskyDecomposition;
import org.apache.commons.math3.linear.RealVector;
import org.apache.commons.math3.stat.StatUtils;

/** Gaussian process regression, with the hyperparameters that are most probable given the observations. */
final class GaussianProcess {

    /** Each iteration costs the cube of the number of observations, so only this many select the hyperparameters. */
    private static final int MAX_TRAINING = 100;

    private static final int ITERATIONS = 25;
    private static final double FIRST_STEP = 0.3;
    private static final double STEP_GROWTH = 1.2;
    private static final double MIN_VARIANCE = 1e-12;

    private final List<Observation> observations;
    private final Covariance covariance;
    private final double mean;
    private final double deviation;
    private final double[][] signal;
    private final CholeskyDecomposition decomposition;
    private final RealVector standardized;
    private final RealVector coefficients;

    private GaussianProcess(List<Observation> observations, Covariance covariance) {
        this.observations = observations;
        this.covariance = covariance;
        double[] values = observations.stream().mapToDouble(one -> one.value).toArray();
        this.mean = StatUtils.mean(values);
        double variance = StatUtils.populationVariance(values);
        this.deviation = variance > 0 ? Math.sqrt(variance) : 1;
        this.standardized = new ArrayRealVector(values).mapSubtract(mean).mapDivide(deviation);
        this.signal = new double[values.length][values.length];
        for (int a = 0; a < values.length; a++) {
            for (int b = 0; b <= a; b++) {
                signal[a][b] = covariance.between(observations.get(a).coordinates, observations.get(b).coordinates);
                signal[b][a] = signal[a][b];
            }
        }
        Array2DRowRealMatrix noisy = new Array2DRowRealMatrix(signal);
        for (int a = 0; a < values.length; a++) {
            double runNoise = covariance.variance(Covariance.RUN_NOISE) / observations.get(a).runs;
            noisy.addToEntry(a, a, covariance.variance(Covariance.SETTING_NOISE) + runNoise);
        }
        this.decomposition = new CholeskyDecomposition(noisy);
        this.coefficients = decomposition.getSolver().solve(standardized);
    }

    /**
     * Fits a model. Resilient propagation (Rprop) finds the hyperparameters: it needs no line search, so the cost is
     * fixed.
     *
     * @param observations at least one, with the most informative first
     */
    static GaussianProcess fit(SearchSpace space, List<Observation> observations) {
        List<Observation> training = observations.subList(0, Math.min(MAX_TRAINING, observations.size()));
        Covariance covariance = Covariance.initial(space);
        double[] steps = new double[covariance.size()];
        for (int iteration = 0; iteration < ITERATIONS; iteration++) {
            double[] gradient = new GaussianProcess(training, covariance).gradient();
            for (int i = 0; i < steps.length; i++) {
                double size = Math.abs(steps[i]) * (steps[i] * gradient[i] > 0 ? STEP_GROWTH : 0.5);
                steps[i] = Math.signum(gradient[i]) * (steps[i] == 0 ? FIRST_STEP : size);
            }
            covariance = covariance.moved(steps);
        }
        return new GaussianProcess(List.copyOf(observations), covariance);
    }

    /** Returns the gradient of the log posterior density of the hyperparameters. */
    private double[] gradient() {
        double[][] inverse = decomposition.getSolver().getInverse().getData();
        double[] gradient = covariance.priorGradient();
        for (int a = 0; a < inverse.length; a++) {
            Observation first = observations.get(a);
            double own = (coefficients.getEntry(a) * coefficients.getEntry(a) - inverse[a][a]) / 2;
            gradient[Covariance.SIGNAL] += own * signal[a][a];
            gradient[Covariance.SETTING_NOISE] += own * covariance.variance(Covariance.SETTING_NOISE);
            gradient[Covariance.RUN_NOISE] += own * covariance.variance(Covariance.RUN_NOISE) / first.runs;
            for (int b = 0; b < a; b++) {
                double pair = (coefficients.getEntry(a) * coefficients.getEntry(b) - inverse[a][b]) * signal[a][b];
                gradient[Covariance.SIGNAL] += pair;
                double[] second = observations.get(b).coordinates;
                for (int dimension = 0; dimension < second.length; dimension++) {
                    covariance.addFactorGradient(
                            dimension, first.coordinates[dimension], second[dimension], pair, gradient);
                }
            }
        }
        return gradient;
    }

    /** Returns the log marginal likelihood of the observed values, up to a constant that depends on their number. */
    double logLikelihood() {
        double sum = -standardized.dotProduct(coefficients) / 2;
        for (int a = 0; a < signal.length; a++) {
            sum -= StrictMath.log(decomposition.getLT().getEntry(a, a) * deviation);
        }
        return sum;
    }

    /** Returns the expected value at a setting. */
    double predict(double[] coordinates) {
        return mean + deviation * covariances(coordinates).dotProduct(coefficients);
    }

    /** Returns the standard deviation of the value at a setting, without noise. It is above 0. */
    double uncertainty(double[] coordinates) {
        RealVector covariances = covariances(coordinates);
        double explained = covariances.dotProduct(decomposition.getSolver().solve(covariances));
        return deviation * Math.sqrt(Math.max(MIN_VARIANCE, covariance.variance(Covariance.SIGNAL) - explained));
    }

    private RealVector covariances(double[] coordinates) {
        return new ArrayRealVector(observations.stream()
                .mapToDouble(one -> covariance.between(coordinates, one.coordinates))
                .toArray());
    }

    /**
     * Returns the coefficient of each observation. Up to scale and offset, a prediction is the sum over the
     * observations of this coefficient times the product of their {@link #factors}.
     */
    double[] coefficients() {
        return coefficients.toArray();
    }

    /** Returns the factor of one parameter for each observation and each of the given coordinates. */
    double[][] factors(int dimension, double[] coordinates) {
        return observations.stream()
                .map(one -> Arrays.stream(coordinates)
                        .map(coordinate -> covariance.factor(dimension, coordinate, one.coordinates[dimension]))
                        .toArray())
                .toArray(double[][]::new);
    }
}
