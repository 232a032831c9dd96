package dev.lockstep.experiment;

import dev.lockstep.bottleneck.BottleneckAnalysis;
import dev.lockstep.bottleneck.Diagnosis;
import dev.lockstep.bottleneck.Tried;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Page;
import dev.lockstep.protocol.Metric;
import dev.lockstep.report.DiagnosisOutput;
import dev.lockstep.report.Summary;
import dev.lockstep.report.SweepCollector;
import dev.lockstep.scenario.ConsoleProgress;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.FitSweep;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.threshold.Thresholds;
import dev.lockstep.tuning.Goal;
import java.io.PrintStream;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The bottleneck of a scenario, as {@code lockstep diagnose} finds it.
 *
 * <p>The accessors throw an {@link AssertionError} if a check failed in the unchanged scenario. {@link #assertPassed} further
 * requires that the runs of all remedies passed their checks, and that a bottleneck was either found or ruled out.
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

    private final Diagnosis diagnosis;
    private final DiagnosisOutput output;
    private final SweepCollector collector;
    private final SweepResult sweep;
    private final double wallSeconds;

    private DiagnosisResult(
            Diagnosis diagnosis,
            DiagnosisOutput output,
            SweepCollector collector,
            SweepResult sweep,
            double wallSeconds) {
        this.diagnosis = diagnosis;
        this.output = output;
        this.collector = collector;
        this.sweep = sweep;
        this.wallSeconds = wallSeconds;
    }

    /** Diagnoses for a metric, or for the default goal if it is null. */
    static DiagnosisResult run(Setup setup, @Nullable Metric metric, boolean isMaximized) {
        setup.requireOnly("diagnose", Setup.Setting.PARALLEL);
        Scenario scenario = Searches.scenario(setup);
        Seeds seeds = setup.seedsOrFirst(BottleneckAnalysis.DEFAULT_SEEDS);
        if (seeds.count() < 2) {
            throw new IllegalArgumentException("seeds=" + seeds.text() + " must be at least two seeds for diagnose");
        }
        Goal goal = metric == null ? null : Searches.goal(metric, isMaximized, scenario);
        ConsoleProgress progress = new ConsoleProgress("diagnose " + scenario.name());
        BottleneckAnalysis analysis = BottleneckAnalysis.observe(scenario, seeds, goal, setup.workers(), progress);
        Searches.requireNotInterrupted("diagnose");

        SweepExecution execution = analysis.prepare(setup.workers());
        DiagnosisOutput output = new DiagnosisOutput(analysis, execution, false);
        SweepCollector collector = new SweepCollector(
                new FitSweep(execution, false), output, Searches.capsules("diagnose", scenario, seeds.text()));
        long startNanos = System.nanoTime();
        SweepResult sweep = execution.run(run -> {
            collector.completed(run);
            progress.reached(run.index() + 1L, execution.plan().runs(), 0);
        });
        Searches.requireNotInterrupted("diagnose");
        double wallSeconds = (System.nanoTime() - startNanos) / 1e9;
        return Searches.reported(new DiagnosisResult(analysis.diagnosis(), output, collector, sweep, wallSeconds));
    }

    /** Returns the metric to which the gains refer. */
    public Metric goal() {
        return sweep.metrics().require(sound().goal().name());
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
    void printHeading(PrintStream out) {
        output.printHeading(out);
    }

    @Override
    Summary summary() {
        List<String> replay = collector
                .firstCapsule()
                .map(capsule -> Searches.replay(diagnosis.scenario(), capsule))
                .orElse(List.of());
        return collector.summary(sweep, wallSeconds, Thresholds.none(), replay);
    }

    @Override
    void printDetails(PrintStream out) {
        collector.print(out, sweep, wallSeconds);
    }

    @Override
    Page page(String command) {
        return collector.page(sweep, Thresholds.none(), wallSeconds, command);
    }

    @Override
    int mainSections() {
        return 3;
    }

    @Override
    Collection<Integer> runtimeRevisions() {
        return sweep.plan().runtimeRevisions();
    }

    @Override
    Optional<String> whyNotPassed() {
        boolean hasPassed = sweep.checks().runs().passed() == sweep.plan().runs() && diagnosis.isConclusive();
        return hasPassed ? Optional.empty() : Optional.of(Searches.explanation(this));
    }

    private Diagnosis sound() {
        if (!output.forExitCode(sweep).held()) {
            throw new AssertionError(Searches.explanation(this));
        }
        return diagnosis;
    }

    private Bottleneck confirmedBy(Tried tried) {
        return new Bottleneck(
                tried.limit(),
                tried.finding().evidence(),
                tried.proposal().text(),
                tried.proposal().isWhatIf(),
                Objects.requireNonNull(tried.gain()),
                ScenarioTree.of(diagnosis.scenario())
                        .with(tried.proposal().assignments())
                        .bind());
    }
}
