package dev.lockstep.tuning;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.saturation.SaturationPlan;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.defaults.DefaultRate;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.threshold.Thresholds;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The parameters of a tuning search.
 *
 * @param scenario the starting point. If it sets no workload, it gets the lowest default load in the search space
 * @param goal the metric to optimize
 * @param bounds the thresholds that every run must meet, in the syntax of {@link Thresholds#parse}; may be empty
 * @param parameters the fields to vary, in search order; at least one
 * @param seeds the seeds with which each setting runs; at least two
 * @param leastGain the minimum relative gain of an accepted step
 * @param budget the wall-clock time limit of the search, excluding the final validation
 */
public record TuningPlan(
        Scenario scenario,
        Goal goal,
        List<String> bounds,
        List<Parameter> parameters,
        Seeds seeds,
        double leastGain,
        Duration budget) {

    public static final int DEFAULT_SEEDS = 5;
    public static final int DEFAULT_GAIN_PERCENT = 5;
    public static final int DEFAULT_BUDGET_MINUTES = 5;

    /** The precision of saturation searches, which is well below the gain of a typical accepted step. */
    private static final double PRECISION = 0.02;

    private static final double MAX_RATE = 1e6;

    /**
     * Validates the plan.
     *
     * @throws InvalidInputException if a value is out of range, a bound is invalid, or the parameters are missing or
     *     duplicated
     */
    public TuningPlan {
        bounds = List.copyOf(bounds);
        parameters = List.copyOf(parameters);
        requireSearchSpace(scenario, bounds, parameters, Hints.OPTIONS);
        scenario = SharedLoad.applyTo(scenario, parameters);
        if (goal.measure() == null) {
            new SaturationPlan(scenario, seeds, SaturationPlan.withSuccess(bounds), PRECISION, MAX_RATE)
                    .missingDeliveryBound()
                    .ifPresent(bound -> {
                        throw new InvalidInputException(
                                SaturationPlan.NEEDS_DELIVERY_BOUND + "; add the threshold " + bound);
                    });
        }
        requireLimits(seeds, leastGain, budget, Hints.OPTIONS);
    }

    /** Like the constructor, with errors in the wording of an entry point. */
    @Internal
    public static TuningPlan of(
            Scenario scenario,
            Goal goal,
            List<String> bounds,
            List<Parameter> parameters,
            Seeds seeds,
            double leastGain,
            Duration budget,
            Hints hints) {
        requireSearchSpace(scenario, bounds, parameters, hints);
        requireLimits(seeds, leastGain, budget, hints);
        return new TuningPlan(scenario, goal, bounds, parameters, seeds, leastGain, budget);
    }

    private static void requireSearchSpace(
            Scenario scenario, List<String> bounds, List<Parameter> parameters, Hints hints) {
        String dashes = hints.of("--", "");
        Thresholds.parse(dashes + "threshold", bounds, MetricRegistry.of(scenario));
        if (parameters.isEmpty()) {
            throw new InvalidInputException(dashes + "over is missing, and protocol=" + scenario.protocol()
                    + " declares no tunable options: specify a field and its values, such as"
                    + hints.of(
                            " --over workload.closedLoop.outstanding=1..64",
                            " over(\"workload.closedLoop.outstanding\", 1, 64)"));
        }
        Set<String> paths = new HashSet<>();
        for (Parameter parameter : parameters) {
            if (!paths.add(parameter.path())) {
                throw new InvalidInputException(dashes + "over " + parameter.path() + " must be given once");
            }
        }
    }

    private static void requireLimits(Seeds seeds, double leastGain, Duration budget, Hints hints) {
        String dashes = hints.of("--", "");
        seeds.requireRoom(1);
        if (seeds.count() < 2) {
            throw new InvalidInputException(dashes + "seeds " + seeds.text()
                    + " must be at least two seeds: a confidence interval requires two pairs of runs");
        }
        if (!(leastGain > 0 && leastGain <= 1)) {
            throw new InvalidInputException(dashes + "gain " + leastGain + " must be above 0 and at most 100%");
        }
        if (budget.isZero() || budget.isNegative()) {
            throw new InvalidInputException(
                    dashes + "budget " + DurationText.format(budget) + " must be above 0, such as 5m");
        }
    }

    /** Parses the given parameters, or the protocol's tunable options if there are none. */
    public static List<Parameter> parseParameters(
            List<String> given, String protocol, ScenarioTree source, Hints hints) {
        List<String> texts = given.isEmpty()
                ? Protocols.named(protocol).tunables().stream()
                        .map(tunable -> "options." + tunable.option() + "=" + tunable.values())
                        .toList()
                : given;
        return texts.stream().map(text -> Parameter.parse(text, source, hints)).toList();
    }

    /**
     * Checks the size of a space-filling sample of these parameters.
     *
     * @throws InvalidInputException if it is too large, or above 0 but too small to test a model
     */
    public void requireSamples(int settings) {
        requireSamples("--samples", settings);
    }

    /** Like {@link #requireSamples(int)}, with the name of the option or method for the error. */
    @Internal
    public void requireSamples(String name, int settings) {
        int required = SpaceFillingSample.required(parameters.size());
        if (settings != 0 && (settings < required || settings > SpaceFillingSample.MAX_SIZE)) {
            throw new InvalidInputException(name + " " + settings + " must be 0, or from " + required + " to "
                    + SpaceFillingSample.MAX_SIZE + " for these parameters");
        }
    }

    /** Returns the assignments of the default load that all settings share, or none if it is the same anyway. */
    @Internal
    public List<String> loadAssignments() {
        return DefaultRate.sharedAssignments(scenario);
    }

    /** Returns the plan of a saturation search for a changed scenario under these bounds. */
    SaturationPlan saturation(Scenario changed, Seeds seeds) {
        return new SaturationPlan(changed, seeds, SaturationPlan.withSuccess(bounds), PRECISION, MAX_RATE);
    }
}
