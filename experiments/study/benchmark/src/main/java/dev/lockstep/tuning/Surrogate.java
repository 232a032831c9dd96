package dev.lockstep.tuning;

import java.util.List;

/**
 * A model of the goal or of its logarithm, whichever makes the observations more likely. Effects that multiply are
 * additive in the logarithm.
 *
 * @param process the model, on its own scale
 * @param lowest the lowest observed value
 */
record Surrogate(GaussianProcess process, boolean isLogarithmic, double lowest) {

    /** Fits a model to at least one observation. */
    static Surrogate fit(SearchSpace space, List<Observation> observations) {
        double lowest =
                observations.stream().mapToDouble(one -> one.value).min().orElseThrow();
        GaussianProcess linear = GaussianProcess.fit(space, observations);
        if (lowest <= 0) {
            return new Surrogate(linear, false, lowest);
        }
        List<Observation> logarithms = observations.stream()
                .map(one -> one.withValue(StrictMath.log(one.value)))
                .toList();
        GaussianProcess logarithmic = GaussianProcess.fit(space, logarithms);
        // The Jacobian of the logarithm makes the two likelihoods comparable.
        double jacobian = -logarithms.stream().mapToDouble(one -> one.value).sum();
        boolean isLogarithmic = logarithmic.logLikelihood() + jacobian > linear.logLikelihood();
        return new Surrogate(isLogarithmic ? logarithmic : linear, isLogarithmic, lowest);
    }

    /** Returns the prediction in the unit of the goal. It is positive if all observations are. */
    double predict(double[] coordinates) {
        double value = process.predict(coordinates);
        if (isLogarithmic) {
            return StrictMath.exp(value);
        }
        return lowest > 0 ? Math.max(lowest / 2, value) : value;
    }

    /** Converts a value of the goal to the scale of the model. */
    double scaled(double value) {
        return isLogarithmic ? StrictMath.log(value) : value;
    }
}
