package dev.lockstep.study.sweep;

import com.google.common.collect.ImmutableMap;
import dev.lockstep.analysis.AnalysisColumns;
import dev.lockstep.analysis.Precision;
import dev.lockstep.analysis.Questions;
import dev.lockstep.analysis.SweepAnalysis;
import dev.lockstep.comparison.ArmComparison;
import dev.lockstep.comparison.PairedComparison;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.report.MetricLabels;
import dev.lockstep.report.setup.CellNames;
import dev.lockstep.report.setup.SweepLines;
import dev.lockstep.results.Outcome;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.study.Frames;
import dev.lockstep.study.ProtocolDifferences;
import dev.lockstep.study.SweepOutput;
import dev.lockstep.study.comparison.DifferenceTables;
import dev.lockstep.sweep.ArmGrid;
import dev.lockstep.sweep.CellColumns;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepMetrics;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.sweep.SweepRun;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The result of a grid of runs, with a row for each cell that has runs. Arms or a control add their differences. */
@Internal
public final class SweepStudy implements SweepOutput {

    private final SweepExecution execution;
    private final SweepPlan plan;
    private final List<String> requested;
    private final SweepAnalysis analysis;
    private final SeedTables seeds = new SeedTables(SeedTables.MAX_STREAMED);
    private @Nullable PairedComparison arms;
    private double smallest = ArmComparison.SMALLEST;
    private boolean areTrials;

    /** Creates a study that shows these metrics, or the default ones, and has no further analysis. */
    public SweepStudy(SweepExecution execution, List<String> requested) {
        this(execution, requested, Questions.NONE);
    }

    /** Creates a study that also answers questions. A target precision becomes the stopping rule of the execution. */
    public SweepStudy(SweepExecution execution, List<String> requested, Questions questions) {
        this.execution = execution;
        this.plan = execution.plan();
        this.requested = List.copyOf(requested);
        this.analysis = new SweepAnalysis(
                plan, questions.equals(Questions.NONE) ? List.of() : SweepMetrics.orDefaults(requested), questions);
        analysis.precision().ifPresent(execution::stoppingCells);
    }

    /** Returns whether a plan has arms, and the two seeds that a difference needs. */
    public static boolean comparesArms(SweepPlan plan) {
        return plan.seeds().count() > 1
                && plan.axes().stream().anyMatch(axis -> axis.path().equals(ArmGrid.ARM));
    }

    /** Compares each arm with the first, if the plan {@link #comparesArms}. A smaller relative difference is no finding. */
    public SweepStudy comparingArms(double smallestFinding) {
        arms = comparesArms(plan) ? new PairedComparison(plan) : null;
        smallest = smallestFinding;
        return this;
    }

    @Override
    public void declareTrials() {
        areTrials = true;
    }

    @Override
    public List<String> measures() {
        return requested;
    }

    @Override
    public void completed(SweepRun run) {
        analysis.completed(run);
        if (arms != null) {
            arms.completed(run);
        }
        if (plan.cells().size() == 1) {
            seeds.add(run);
        }
    }

    @Override
    public List<String> metrics(SweepResult result) {
        boolean hasOnlyFailures = result.cells().stream().allMatch(cell -> cell.violations() == cell.runs());
        return (hasOnlyFailures ? plan.metrics(requested) : result.metrics())
                .resolve(SweepMetrics.shown(requested, result));
    }

    @Override
    public CellColumns columns() {
        return new AnalysisColumns(plan, analysis);
    }

    /** Returns the differences from the first arm or the control cell, over the runs so far. */
    public Optional<ArmComparison> differences() {
        return arms == null
                ? analysis.differences()
                : Optional.of(arms.compare(SweepMetrics.compared(
                        requested, arms.measures(), plan.metrics(), SweepMetrics.byProtocol(plan))));
    }

    /** Returns a line for each cell that missed the target precision. */
    public List<String> missedPrecision() {
        return analysis.precision().map(Precision::misses).orElse(List.of());
    }

    @Override
    public Outcome outcome(SweepResult result, double wallSeconds, RunLog log) {
        List<String> shown = metrics(result);
        MetricRegistry known = result.metrics().and(plan.metrics(requested));
        Optional<DifferenceTables> differences = differences()
                .map(all -> new DifferenceTables(all, known, arms == null ? "cell" : ArmGrid.ARM, smallest));
        Outcome outcome = new Outcome(
                arms == null
                        ? "Sweep of " + CellNames.title(plan)
                        : differences.orElseThrow().title());
        CellTable cells = new CellTable(result, Frames.metrics(known, shown), log);
        differences.ifPresent(all -> cells.remarking((cell, metric) -> all.remark(plan, cell, metric)));
        if (areTrials) {
            seeds.addTrials(outcome, cells, result);
        } else {
            cells.addTo(outcome, true);
            seeds.addTo(outcome, cells, result);
        }
        differences.ifPresent(all -> all.addTo(outcome, shown, warnings(shown)));
        new AnalysisTables(result, known, analysis).addTo(outcome);
        outcome.details()
                .section("Metrics")
                .charts(() -> shown.isEmpty() ? List.of() : List.of(new MetricLabels(known).glossary(shown)));
        outcome.details()
                .gap()
                .cost(SweepLines.costFacts(arms == null ? "sweep" : "compare", result, execution, wallSeconds));
        outcome.fields(ImmutableMap.of(
                "workers",
                execution.workers(),
                "wallSeconds",
                wallSeconds,
                "totalCpuSeconds",
                execution.totalCpuSeconds()));
        return ProtocolDifferences.addTo(outcome.revisions(List.of(result.runtimeRevision())), log);
    }

    private List<String> warnings(List<String> shown) {
        List<String> warned = SweepMetrics.warnedAbout(shown, SweepMetrics.byProtocol(plan));
        return arms == null
                ? analysis.controlWarnings(warned)
                : arms.compare(warned).warnings();
    }
}
