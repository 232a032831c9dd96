package dev.lockstep.tuning;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.store.Capsule;
import dev.lockstep.sweep.Arms;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import dev.lockstep.threshold.ThresholdMeasure;
import dev.lockstep.threshold.Thresholds;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Evaluates a setting with one run per seed. */
final class RunEvaluator implements Evaluator {

    private final TuningPlan plan;
    private final ScenarioTree source;
    private final ThresholdMeasure measure;
    private final int workers;
    private final SearchBudget budget;
    private final Function<Setting, SweepSink> sinks;

    /**
     * Creates an evaluator.
     *
     * @param measure the metric to optimize
     * @param workers the number of concurrent runs, at least 1
     * @param sinks returns what receives each run of a setting
     */
    RunEvaluator(
            TuningPlan plan,
            ScenarioTree source,
            ThresholdMeasure measure,
            int workers,
            SearchBudget budget,
            Function<Setting, SweepSink> sinks) {
        this.plan = plan;
        this.source = source;
        this.measure = measure;
        this.workers = workers;
        this.budget = budget;
        this.sinks = sinks;
    }

    @Override
    public @Nullable Evaluation evaluate(Setting setting, Seeds seeds) {
        Scenario scenario = setting.applyTo(source, plan);
        Tally tally = new Tally(scenario);
        boolean isComplete = run(List.of(setting), seeds, tally::add);
        // a failed check counts even if the remaining runs were cancelled
        return isComplete || !tally.failures.isEmpty() ? tally.evaluation() : null;
    }

    @Override
    public void validate(Setting setting) {
        Thresholds.parse(plan.bounds(), MetricRegistry.of(setting.applyTo(source, plan)));
    }

    /** Runs the settings in parallel. */
    @Override
    public Map<Setting, Evaluation> evaluateEach(List<Setting> settings, long seed) {
        Map<Setting, Evaluation> results = new LinkedHashMap<>();
        if (!settings.isEmpty()) {
            run(settings, Seeds.range(seed, seed), run -> {
                Tally tally = new Tally(run.cell().scenario());
                tally.add(run);
                results.put(settings.get(run.cell().index()), tally.evaluation());
            });
        }
        return results;
    }

    /** Runs the settings within the budget, and returns whether all runs completed. */
    private boolean run(List<Setting> settings, Seeds seeds, Consumer<SweepRun> results) {
        Arms arms = new Arms();
        settings.forEach(setting -> arms.add(setting.text(), setting.applyTo(source, plan)));
        SweepExecution execution = arms.prepare(seeds, workers);
        try (SearchBudget.ActiveRuns active = budget.watch(execution::stop)) {
            return execution
                    .run(run -> {
                        sinks.apply(settings.get(run.cell().index())).completed(run);
                        results.accept(run);
                        active.ended(run.result().events());
                    })
                    .isComplete();
        }
    }

    /** Accumulates the results of one setting. */
    private final class Tally {

        private final Scenario scenario;
        private final List<Measured> values = new ArrayList<>();
        private final List<Double> excesses = new ArrayList<>();
        private final SortedMap<String, Integer> violated = new TreeMap<>();
        private final List<Capsule> failures = new ArrayList<>();
        private final List<ServiceLevel> service = new ArrayList<>();
        private final List<Map<String, Measured>> metrics = new ArrayList<>();

        Tally(Scenario scenario) {
            this.scenario = scenario;
        }

        void add(SweepRun run) {
            RunResult result = run.result();
            Capsule capsule = run.capsule();
            if (capsule != null) {
                failures.add(capsule);
            }
            Thresholds bounds = Thresholds.parse(plan.bounds(), MetricRegistry.of(scenario));
            bounds.addSimulated(run.cell().scenario(), result, Map.of(), "");
            bounds.crossed().forEach(bound -> violated.merge(bound, 1, Integer::sum));
            excesses.add(bounds.excess(result));
            Measured value = Measured.of(measure.find(result, Map.of()).orElse(Double.NaN));
            values.add(value.withRisksOf(run, measure.figure()));
            // A threshold on a reach metric states how much of it the user needs.
            List<Metric> reach = MetricRegistry.of(plan.scenario()).reach().stream()
                    .filter(metric -> !bounds.constrains(metric.name()))
                    .toList();
            service.add(ServiceLevel.of(scenario, result, reach));
            metrics.add(Measured.allOf(run));
        }

        Evaluation evaluation() {
            return new Evaluation(values, excesses, violated, failures, service, metrics);
        }
    }
}
