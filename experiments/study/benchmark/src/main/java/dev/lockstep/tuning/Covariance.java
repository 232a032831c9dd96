package dev.lockstep.tuning;

import java.util.stream.IntStream;
import org.apache.commons.math3.util.FastMath;

/**
 * The covariance function of a {@link GaussianProcess}: the ANOVA kernel {@code s * product(1 - w + w * k(x, y))} over
 * the parameters. A weight {@code w} near 0 removes a parameter, and small weights make the model nearly additive. The
 * correlation {@code k} is Matérn 5/2 for an ordered parameter, and equality for an unordered one.
 *
 * <p>The hyperparameters are stored as logarithms, and the weights as logits. Each has a normal prior.
 */
final class Covariance {

    static final int SIGNAL = 0;
    /** The variation between settings that is too rough to model. */
    static final int SETTING_NOISE = 1;
    /** The variation between the runs of a setting. */
    static final int RUN_NOISE = 2;

    private static final int SHARED = 3;
    private static final Prior SIGNAL_PRIOR = new Prior(1, 2);
    private static final Prior NOISE_PRIOR = new Prior(-4, 2);
    private static final Prior WEIGHT_PRIOR = new Prior(-1.5, 2.5);
    private static final Prior LENGTH_PRIOR = new Prior(-0.5, 0.8);
    /** The limit on the distance from the prior mean, in standard deviations. It keeps the matrix invertible. */
    private static final double MAX_DEVIATIONS = 3;

    private static final double ROOT_OF_5 = Math.sqrt(5);

    private final SearchSpace space;
    private final double[] logarithms;
    private final double[] values;

    private record Prior(double mean, double deviation) {}

    private Covariance(SearchSpace space, double[] logarithms) {
        this.space = space;
        this.logarithms = logarithms;
        this.values = new double[logarithms.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = FastMath.exp(logarithms[i]);
        }
    }

    /** Returns the most probable covariance before any observation. */
    static Covariance initial(SearchSpace space) {
        return new Covariance(
                space,
                IntStream.range(0, weightIndex(space.dimensions()))
                        .mapToDouble(index -> prior(index).mean())
                        .toArray());
    }

    static int weightIndex(int dimension) {
        return SHARED + 2 * dimension;
    }

    static int lengthIndex(int dimension) {
        return weightIndex(dimension) + 1;
    }

    private static Prior prior(int index) {
        if (index < SHARED) {
            return index == SIGNAL ? SIGNAL_PRIOR : NOISE_PRIOR;
        }
        return (index - SHARED) % 2 == 0 ? WEIGHT_PRIOR : LENGTH_PRIOR;
    }

    /** Returns the number of hyperparameters. */
    int size() {
        return values.length;
    }

    /** Returns a copy with a step added to each hyperparameter. */
    Covariance moved(double[] steps) {
        double[] moved = new double[size()];
        for (int i = 0; i < moved.length; i++) {
            Prior prior = prior(i);
            double limit = MAX_DEVIATIONS * prior.deviation();
            moved[i] = Math.max(prior.mean() - limit, Math.min(prior.mean() + limit, logarithms[i] + steps[i]));
        }
        return new Covariance(space, moved);
    }

    /** Returns the gradient of the logarithm of the prior density. */
    double[] priorGradient() {
        double[] gradient = new double[size()];
        for (int i = 0; i < gradient.length; i++) {
            Prior prior = prior(i);
            gradient[i] = (prior.mean() - logarithms[i]) / (prior.deviation() * prior.deviation());
        }
        return gradient;
    }

    /** Returns the variance {@link #SIGNAL}, {@link #SETTING_NOISE} or {@link #RUN_NOISE}. */
    double variance(int index) {
        return values[index];
    }

    /** Returns the covariance of two settings, without noise. */
    double between(double[] first, double[] second) {
        double product = values[SIGNAL];
        for (int dimension = 0; dimension < first.length; dimension++) {
            product *= factor(dimension, first[dimension], second[dimension]);
        }
        return product;
    }

    /** Returns the factor of one parameter in the product. */
    double factor(int dimension, double first, double second) {
        double correlation = first == second ? 1 : 0;
        if (space.levels(dimension).isOrdered()) {
            double distance = distance(dimension, first, second);
            correlation = (1 + distance + distance * distance / 3) * FastMath.exp(-distance);
        }
        return 1 - weight(dimension) * (1 - correlation);
    }

    /** Adds {@code multiplier} times the gradient of the logarithm of a {@link #factor} to {@code gradient}. */
    void addFactorGradient(int dimension, double first, double second, double multiplier, double[] gradient) {
        double factor = factor(dimension, first, second);
        double weight = weight(dimension);
        gradient[weightIndex(dimension)] -= multiplier * (1 - factor) * (1 - weight) / factor;
        if (space.levels(dimension).isOrdered()) {
            double distance = distance(dimension, first, second);
            double slope = distance * distance * (1 + distance) / 3 * FastMath.exp(-distance);
            gradient[lengthIndex(dimension)] += multiplier * weight * slope / factor;
        }
    }

    private double weight(int dimension) {
        double odds = values[weightIndex(dimension)];
        return odds / (1 + odds);
    }

    private double distance(int dimension, double first, double second) {
        return ROOT_OF_5 * Math.abs(first - second) / values[lengthIndex(dimension)];
    }
}
