package dev.lockstep.experiment;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Outcome;
import dev.lockstep.runner.JavaEntryPoint;
import dev.lockstep.runner.TuningTask;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.tuning.Goal;
import dev.lockstep.tuning.TuningPlan;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Searches for better parameter values, as {@code lockstep tune} does. The scenario, seeds and thresholds are those of the
 * {@link Experiment}.
 *
 * <p>Instances are immutable. The method that names the goal runs the search. It throws an {@link IllegalArgumentException}
 * for bad arguments before the first run, and later if the unchanged scenario lacks the metric or outlasts the budget. If
 * interrupted, it throws a {@link java.util.concurrent.CancellationException}.
 */
public final class TuningExperiment {

    private final Setup setup;
    private final List<String> parameters;
    private final double gain;
    private final Duration budget;
    private final @Nullable Integer samples;

    private TuningExperiment(
            Setup setup, List<String> parameters, double gain, Duration budget, @Nullable Integer samples) {
        this.setup = setup;
        this.parameters = parameters;
        this.gain = gain;
        this.budget = budget;
        this.samples = samples;
    }

    static TuningExperiment of(Setup setup) {
        setup.requireApplied(Verb.TUNE, "tuning");
        return new TuningExperiment(
                setup,
                List.of(),
                TuningPlan.DEFAULT_GAIN_PERCENT / 100.0,
                Duration.ofMinutes(TuningPlan.DEFAULT_BUDGET_MINUTES),
                null);
    }

    /**
     * Tunes an integer within an inclusive range. Without any {@code over}, the protocol's tunable options are tuned.
     *
     * @param path the field, such as {@code options.replication.maxBatchEntries}
     */
    public TuningExperiment over(String path, long low, long high) {
        return with(path, low + ".." + high);
    }

    /** Tunes a duration within an inclusive range. */
    public TuningExperiment over(String path, Duration low, Duration high) {
        return with(path, Parameter.text(low) + ".." + Parameter.text(high));
    }

    /** Tunes an integer or duration within an inclusive range that is given as in a scenario file, such as {@code "5ms"}. */
    public TuningExperiment over(String path, String low, String high) {
        return with(path, low + ".." + high);
    }

    /** Chooses among values, which are given as in {@link Experiment#vary(String, List)}. */
    public TuningExperiment over(String path, List<?> values) {
        return with(
                path, String.join(",", Parameter.ofField(path, values).axis().values()));
    }

    /** Sets the smallest relative improvement to accept, above 0 and at most 1. The default is 0.05. */
    public TuningExperiment gain(double fraction) {
        return new TuningExperiment(setup, parameters, fraction, budget, samples);
    }

    /** Limits the wall-clock time, excluding the final validation. The default is five minutes. */
    public TuningExperiment budget(Duration limit) {
        return new TuningExperiment(setup, parameters, gain, limit, samples);
    }

    /**
     * Sets the number of settings that run after the search to rank the parameters, or 0 for none. The default is 10 per
     * parameter, and at least 30.
     */
    public TuningExperiment samples(int count) {
        return new TuningExperiment(setup, parameters, gain, budget, count);
    }

    /** Searches for the setting with the highest value of a metric. */
    public TuningResult maximize(Metric metric) {
        return run(metric, scenario -> Searches.goal(metric, true, scenario));
    }

    /** Searches for the setting with the lowest value of a metric. */
    public TuningResult minimize(Metric metric) {
        return run(metric, scenario -> Searches.goal(metric, false, scenario));
    }

    /** Searches for the setting with the highest open-loop rate that meets the thresholds, in operations per second. */
    public TuningResult maximizeCapacity() {
        return run(null, scenario -> {
            if (!scenario.workload().isOpen()) {
                throw new IllegalArgumentException(
                        "workload must be an open loop for maximizeCapacity, such as Workloads.openLoop(100)");
            }
            return Goal.parse(Goal.SATURATION, true, MetricRegistry.of(scenario));
        });
    }

    private TuningExperiment with(String path, String values) {
        return new TuningExperiment(setup, Grid.append(parameters, path + "=" + values), gain, budget, samples);
    }

    private TuningResult run(@Nullable Metric metric, Function<Scenario, Goal> goal) {
        Scenario scenario = Searches.scenario(setup, metric);
        JavaEntryPoint entry = new JavaEntryPoint("tune");
        TuningPlan plan = TuningPlan.of(
                scenario,
                goal.apply(scenario),
                setup.thresholds,
                TuningPlan.parseParameters(
                        parameters, scenario.protocol(), ScenarioTree.asWritten(scenario), entry::hint),
                setup.seedsOrFirst(TuningPlan.DEFAULT_SEEDS),
                gain,
                budget,
                entry::hint);
        TuningTask task = new TuningTask(plan, ScenarioTree.asWritten(plan.scenario()), setup.workers(), tuner -> {
            if (samples != null) {
                tuner.sampling(samples);
            }
        });
        Outcome outcome = Searches.run(task, setup, entry);
        return new TuningResult(task.requireResult(entry::hint), outcome);
    }
}
