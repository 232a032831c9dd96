package dev.lockstep.tuning;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which parameters affect the goal, according to a surrogate model of the runs of a search. The fractions of variance
 * refer to the whole search space, with every value that the search can try equally likely, and not to the
 * neighbourhood of the best setting.
 *
 * @param outcome whether the parameters are ranked, or why not
 * @param sample the space-filling sample that tests the model
 * @param accuracy the cross-validated error; null if no model was fitted
 * @param parameters the parameters in descending order of their total effect; empty unless they are ranked
 * @param interactions the pairs that reach the resolution, in descending order; empty unless the parameters are ranked
 */
public record ParameterEffects(
        Outcome outcome,
        Sample sample,
        @Nullable Accuracy accuracy,
        List<Effect> parameters,
        List<Interaction> interactions) {

    /** The lowest cross-validated R² of a model that ranks parameters. */
    public static final double MIN_R_SQUARED = 0.7;

    public ParameterEffects {
        parameters = List.copyOf(parameters);
        interactions = List.copyOf(interactions);
    }

    /** Whether the parameters are ranked, or why not. */
    public enum Outcome {
        /** The model predicts well enough to rank the parameters. */
        RANKED,
        /** The cross-validated R² is below {@link #MIN_R_SQUARED}. */
        POOR_FIT,
        /** All sampled settings have the same result. */
        CONSTANT,
        /** More than two thirds of the sampled settings have no result. */
        MOSTLY_MISSING,
        /** Too few sampled settings have a result to test a model. */
        TOO_FEW_RUNS,
        /** The search space has too few settings to test a model. */
        TOO_FEW_SETTINGS,
        /** The search has a single parameter. */
        ONE_PARAMETER,
        /** The search was interrupted or did not start. */
        NOT_FITTED,
        /** The model predicts poorly, and results with the same seeds are within 1 % of each other. */
        NEARLY_CONSTANT
    }

    /**
     * The numbers of sampled settings. Only the measured ones enter the model, which extrapolates to the others.
     *
     * @param required the fewest measured settings that can test a model
     * @param measured the settings with a value of the goal
     * @param infeasible those of the measured settings that violate a bound
     * @param invalid the settings that yield an invalid scenario
     * @param failed the settings with which a check failed
     * @param withoutValue the settings with a run in which the goal has no value
     * @param isCutOff whether the time budget or an interruption ended the sample
     */
    public record Sample(
            int required, int measured, int infeasible, int invalid, int failed, int withoutValue, boolean isCutOff) {

        /** Returns the number of settings without a result. */
        public int missing() {
            return invalid + failed + withoutValue;
        }
    }

    /**
     * How well the model predicts sampled settings that it was not fitted to.
     *
     * @param settings the number of settings in the model, from the sample and the search
     * @param isLogarithmic whether {@code rSquared} and the fractions of variance refer to the logarithm of the goal
     * @param rSquared the fraction of the variance that the predictions explain; negative if the mean predicts better
     * @param meanAbsoluteError the mean error of the predictions, in the unit of the goal
     * @param resolution the smallest fraction of variance that is reported as an effect
     * @param predictions one for each measured setting of the sample
     */
    public record Accuracy(
            int settings,
            boolean isLogarithmic,
            double rSquared,
            double meanAbsoluteError,
            double resolution,
            List<Prediction> predictions) {

        public Accuracy {
            predictions = List.copyOf(predictions);
        }
    }

    /** The result of a setting, and its prediction by a model that was fitted without it. */
    public record Prediction(double measured, double predicted) {}

    /**
     * The effect of one parameter, as Sobol indices.
     *
     * @param alone the fraction of the variance that it causes alone
     * @param total the fraction including its interactions; the sum over all parameters can exceed 1
     * @param matters whether the total reaches the resolution
     */
    public record Effect(String path, double alone, double total, boolean matters) {}

    /**
     * Two parameters, of which the effect of one depends on the other.
     *
     * @param fraction the fraction of the variance that they cause together, in addition to their effects alone
     */
    public record Interaction(String first, String second, double fraction) {}
}
