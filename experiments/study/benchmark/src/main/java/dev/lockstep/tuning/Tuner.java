package dev.lockstep.tuning;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import dev.lockstep.saturation.SaturationPlan;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.CellSample;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepSink;
import dev.lockstep.threshold.ThresholdMeasure;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Searches for a better setting of a scenario and validates it on fresh seeds. An instance can be used once. */
public final class Tuner {

    /** Probes accept no step by themselves, so they must leave most of a tight budget to the steps. */
    private static final double PROBING_FRACTION = 1.0 / 3;

    private final TuningPlan plan;
    private final SearchBudget budget;
    private final Evaluator runs;
    private final RecordingEvaluator evaluator;
    private final SearchSpace space;
    private final SpaceFillingSample sample;
    private Setting known = Setting.START;
    private Strategy strategy = Strategy.MODEL;
    private int sampleSize;
    private boolean hasSampled;
    private Map<Integer, Evaluation> byStep = Map.of();

    /**
     * Creates a tuner.
     *
     * @param source the unbound form of the plan's scenario, to which changes are applied as {@code --set} does
     * @param workers the number of concurrent runs, at least 1; it affects the result only through the time budget
     * @param progress notified after each run, with the number of completed runs and an estimate of the total
     * @param sinks returns the sink of a setting, which receives the runs one at a time, from any thread
     */
    @Internal
    public Tuner(
            TuningPlan plan,
            ScenarioTree source,
            int workers,
            ProgressListener progress,
            Function<Setting, SweepSink> sinks) {
        this.plan = plan;
        this.budget = new SearchBudget(plan.budget(), System::nanoTime, progress);
        ThresholdMeasure measure = plan.goal().measure();
        ScenarioTree loaded = source.with(plan.loadAssignments());
        this.runs = measure == null
                ? new SaturationEvaluator(plan, loaded, workers, budget, sinks)
                : new RunEvaluator(plan, loaded, measure, workers, budget, sinks);
        // Each parameter has four neighborhood sizes, in two directions.
        long expected = 8L * plan.seeds().count() * plan.parameters().size();
        this.evaluator = new RecordingEvaluator(runs, () -> budget.expect(expected));
        this.space = new SearchSpace(plan.parameters());
        this.sample = new SpaceFillingSample(space);
        this.sampleSize = SpaceFillingSample.defaultSize(space.dimensions());
    }

    /**
     * Sets a setting to try first, such as the best result of earlier searches. It must pass the same acceptance test
     * as any other.
     */
    public Tuner tryingFirst(Setting setting) {
        known = setting;
        return this;
    }

    /** Sets the strategy. The default is {@link Strategy#MODEL}. */
    public Tuner using(Strategy chosen) {
        strategy = chosen;
        return this;
    }

    /**
     * Sets the number of settings that run after the search, for {@link #effects}. The default is 10 per parameter and
     * at least 30; 0 omits them.
     *
     * @throws InvalidInputException if the number is too large, or too small to test a model
     */
    public Tuner sampling(int settings) {
        plan.requireSamples("samples", settings);
        sampleSize = settings;
        return this;
    }

    /** Stops the search, which then returns the best setting so far. May be called from any thread. */
    public void stop() {
        budget.interrupt();
    }

    /**
     * Runs the search, the space-filling sample and the validation.
     *
     * @throws InvalidInputException if the goal has no value in the original scenario
     */
    public Tuning run() {
        Evaluation start = evaluator.evaluate(Setting.START, plan.seeds());
        if (start == null || !start.failures().isEmpty()) {
            return ended(start == null ? earlyEnding() : Tuning.Ending.FAILED);
        }
        if (!start.hasValues()) {
            throw new InvalidInputException("the goal " + plan.goal().name()
                    + " has no value in a run of the original scenario: latency requires successful operations");
        }
        TuningSearch search = new TuningSearch(
                plan.parameters(),
                plan.seeds(),
                evaluator,
                new Acceptance(plan.goal(), plan.leastGain()),
                start,
                known,
                budget::isOver);
        byStep = search.evaluations();
        search.run(this::probe);
        Tuning.Ending ending = search.isStopped() ? earlyEnding() : Tuning.Ending.NOTHING_GAINS;
        budget.expect(sampleSize);
        sample.run(sampleSize, plan.seeds(), evaluator, evaluator.results(), budget::isOver);
        hasSampled = true;
        budget.liftDeadline();
        return result(search, ending);
    }

    private void probe(TuningSearch search) {
        if (strategy == Strategy.MODEL && space.suitsModel()) {
            new ModelGuidedSearch(space, plan.goal(), plan.leastGain(), plan.seeds(), evaluator, space.dimensions())
                    .run(search, () -> budget.hasSpent(PROBING_FRACTION));
        }
    }

    /** Fits a surrogate model to the results of {@link #run}, and returns which parameters affect the goal. */
    public ParameterEffects effects() {
        EffectAnalysis analysis = new EffectAnalysis(space, sample, evaluator.results());
        return hasSampled && !budget.isInterrupted()
                ? analysis.run()
                : analysis.unranked(ParameterEffects.Outcome.NOT_FITTED);
    }

    /** Returns the number of runs so far, including probes, the sample and the validation. */
    @Internal
    public long runs() {
        return budget.runs();
    }

    /** Returns the estimates of {@link Goal#otherMetrics} in a step, or for 0 in the original scenario. */
    @Internal
    public Map<String, Estimate> metricsOfStep(int number) {
        Evaluation evaluation = byStep.get(number);
        return evaluation == null ? Map.of() : otherMetrics(evaluation);
    }

    private Map<String, Estimate> otherMetrics(Evaluation evaluation) {
        List<String> shown = plan.goal().otherMetrics(plan.scenario());
        return CellSample.means(
                plan.scenario(), Lists.transform(evaluation.metrics(), run -> Maps.filterKeys(run, shown::contains)));
    }

    /** Returns every setting that was measured, in order, and again if it ran with other seeds. */
    @Internal
    public List<MeasuredSetting> measured() {
        return evaluator.entries().stream().map(this::measured).toList();
    }

    private MeasuredSetting measured(RecordingEvaluator.Entry entry) {
        Evaluation evaluation = entry.evaluation();
        if (!evaluation.failures().isEmpty()) {
            List<String> checks = evaluation.failures().stream()
                    .map(capsule -> capsule.violation().invariant())
                    .distinct()
                    .toList();
            return new MeasuredSetting(
                    entry.setting(), entry.seeds(), List.of(), List.of(), Map.of(), checks, List.of(), null);
        }
        Optional<String> loss = evaluator.entries().stream()
                .filter(start -> start.setting().equals(Setting.START)
                        && start.seeds().text().equals(entry.seeds().text())
                        && start.evaluation().seeds() == evaluation.seeds())
                .findFirst()
                .flatMap(start -> ServiceLevel.loss(start.evaluation().service(), evaluation.service()));
        return new MeasuredSetting(
                entry.setting(),
                entry.seeds(),
                evaluation.observations(),
                evaluation.metrics(),
                otherMetrics(evaluation),
                List.of(),
                crossed(evaluation),
                loss.orElse(null));
    }

    /** Returns the bounds that keep a setting from being better: those that a higher rate, or else a better setting, crossed. */
    @Internal
    public List<String> limitingBounds(Setting best) {
        Evaluation result = evaluator.results().get(best);
        if (runs instanceof SaturationEvaluator capacities) {
            return List.copyOf(capacities.limits(best));
        } else if (result == null || !result.isMeasured()) {
            return List.of();
        }
        return evaluator.results().values().stream()
                .filter(other -> other.isMeasured()
                        && plan.goal()
                                        .better(other.value().mean()
                                                - result.value().mean())
                                > 0)
                .flatMap(other -> other.violated().keySet().stream())
                .distinct()
                .toList();
    }

    private Tuning result(TuningSearch search, Tuning.Ending ending) {
        Verification verification = search.setting().changes().isEmpty() ? null : verify(search);
        boolean hasFound = !search.setting().changes().isEmpty();
        Evaluation best = search.best();
        return new Tuning(
                plan,
                search.start().value(),
                crossed(search.start()),
                search.steps(),
                search.setting(),
                value(best),
                hasFound ? plan.goal().gain(search.start(), best) : null,
                crossed(best),
                verification,
                budget.isInterrupted() ? Tuning.Ending.INTERRUPTED : ending,
                evaluator.failures(),
                Collections.disjoint(evaluator.failedSettings(), List.of(Setting.START, search.setting())));
    }

    private @Nullable Verification verify(TuningSearch search) {
        Seeds fresh = plan.seeds().others();
        Evaluation start = evaluator.evaluate(Setting.START, fresh);
        Evaluation found = start == null ? null : evaluator.evaluate(search.setting(), fresh);
        if (start == null || found == null || start.seeds() != found.seeds()) {
            return null;
        }
        Optional<String> loss = ServiceLevel.loss(start.service(), found.service());
        if (loss.isPresent() && found.failures().isEmpty()) {
            search.withdraw("on held-out seeds, the setting " + loss.get());
            return null;
        }
        boolean isComparable = plan.goal().isComparable(start, found);
        return new Verification(
                fresh.text(),
                value(start),
                value(found),
                plan.goal().gain(start, found),
                isComparable ? plan.goal().difference(start, found) : null,
                crossed(found));
    }

    /** Returns the bounds that a setting violates. A capacity of 0 means that no rate meets them together. */
    private List<String> crossed(Evaluation evaluation) {
        return plan.goal().measure() == null && evaluation.values().contains(0.0)
                ? SaturationPlan.withSuccess(plan.bounds())
                : List.copyOf(evaluation.violated().keySet());
    }

    private Tuning.Ending earlyEnding() {
        return budget.isInterrupted() ? Tuning.Ending.INTERRUPTED : Tuning.Ending.BUDGET;
    }

    private Tuning ended(Tuning.Ending ending) {
        return new Tuning(
                plan,
                null,
                List.of(),
                List.of(),
                Setting.START,
                null,
                null,
                List.of(),
                null,
                ending,
                evaluator.failures(),
                evaluator.failures().isEmpty());
    }

    private static @Nullable Estimate value(Evaluation evaluation) {
        return evaluation.hasValues() && evaluation.seeds() > 0 ? evaluation.value() : null;
    }
}
