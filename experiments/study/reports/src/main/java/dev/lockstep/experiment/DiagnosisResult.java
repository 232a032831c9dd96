package dev.lockstep.experiment;

import dev.lockstep.bottleneck.BottleneckAnalysis;
import dev.lockstep.bottleneck.Diagnosis;
import dev.lockstep.bottleneck.Tried;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Outcome;
import dev.lockstep.runner.DiagnosisTask;
import dev.lockstep.runner.JavaEntryPoint;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.tuning.Goal;
import dev.lockstep.views.OutcomeText;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The bottleneck of a scenario, as {@code lockstep diagnose} finds it.
 *
 * <p>The accessors throw an {@link AssertionError} if a check failed in the unchanged scenario. {@link #assertPassed} further
 * requires that no check failed with any remedy, that none is undecided in the scenario or with a remedy that helped, and that a
 * bottleneck was either found or ruled out.
 */
public final class DiagnosisResult extends StudyResult<DiagnosisResult> {

    /**
     * A limit, and the remedy that confirmed it.
     *
     * @param name what limits the goal, such as {@code batch size}
     * @param evidence what the runs of the unchanged scenario showed
     * @param remedy a description of the change
     * @param isWhatIf whether the remedy changes the environment instead of the protocol's configuration
     * @param gain the remedy's relative improvement, paired by seed: 0.2 is 20% better
     * @param scenario the scenario with the remedy applied
     */
    public record Bottleneck(
            String name, String evidence, String remedy, boolean isWhatIf, Estimate gain, Scenario scenario) {
        @Internal
        public Bottleneck {}

        @Override
        public String toString() {
            return name + ": " + evidence + "; remedy: " + remedy;
        }
    }

    private final DiagnosisTask task;
    private final Outcome outcome;

    private DiagnosisResult(DiagnosisTask task, Setup setup) {
        this.task = task;
        this.outcome = Searches.run(task, setup, new JavaEntryPoint("diagnose"));
    }

    /** Diagnoses for a metric, or for the default goal if it is null. */
    static DiagnosisResult run(Setup setup, @Nullable Metric metric, boolean isMaximized) {
        setup.requireApplied(Verb.DIAGNOSE, "diagnose");
        Scenario scenario = Searches.scenario(setup, metric);
        Seeds seeds = setup.seedsOrFirst(BottleneckAnalysis.defaultSeeds(scenario));
        if (seeds.count() < 2) {
            throw new IllegalArgumentException("seeds=" + seeds.text() + " must be at least two seeds for diagnose");
        }
        Goal goal = metric == null ? null : Searches.goal(metric, isMaximized, scenario);
        return new DiagnosisResult(new DiagnosisTask(scenario, seeds, goal, setup.workers()), setup);
    }

    /** Returns the metric to which the gains refer. */
    public Metric goal() {
        return MetricRegistry.of(sound().scenario()).require(sound().goal().name());
    }

    /**
     * Returns the limit whose remedy gained most, preferring those with a symptom. It is empty if no remedy was shown to gain at
     * least 5%.
     */
    public Optional<Bottleneck> bottleneck() {
        return sound().limit().map(this::confirmedBy);
    }

    /** Returns the limit with the best remedy in the protocol's configuration, if that gains at least 5%. */
    public Optional<Bottleneck> bestChange() {
        return sound().advice().map(this::confirmedBy);
    }

    /** Returns the observations on every candidate by its name, starting with those that show a symptom. */
    public Map<String, String> evidence() {
        Map<String, String> evidence = new LinkedHashMap<>();
        sound().findings()
                .forEach(finding ->
                        evidence.merge(finding.limit(), finding.evidence(), (first, next) -> first + "; " + next));
        return Collections.unmodifiableMap(evidence);
    }

    @Override
    Outcome outcome() {
        return outcome;
    }

    private Diagnosis sound() {
        if (task.hasOriginalFailed()) {
            throw new AssertionError(OutcomeText.explanation(outcome));
        }
        return task.diagnosis();
    }

    private Bottleneck confirmedBy(Tried tried) {
        return new Bottleneck(
                tried.limit(),
                tried.finding().evidence(),
                tried.proposal().text(),
                tried.proposal().isWhatIf(),
                Objects.requireNonNull(tried.gain()),
                ScenarioTree.of(task.diagnosis().scenario())
                        .with(tried.proposal().assignments())
                        .bind());
    }
}
