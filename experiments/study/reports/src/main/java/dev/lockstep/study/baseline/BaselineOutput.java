package dev.lockstep.study.baseline;

import com.google.common.collect.Lists;
import dev.lockstep.bench.Baseline;
import dev.lockstep.bench.BaselineComparison;
import dev.lockstep.bench.GatedCase;
import dev.lockstep.bench.SuiteChanges;
import dev.lockstep.cost.CostComparison;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.report.setup.SetUpText;
import dev.lockstep.report.setup.SweepLines;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.Wrapping;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.study.SweepOutput;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.sweep.SweepRun;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The output of a sweep whose runs are compared with those of a baseline. */
@Internal
public final class BaselineOutput implements SweepOutput {

    private final Baseline baseline;
    private final SuiteChanges changes;
    private final BaselineComparison comparison;
    private final SweepExecution execution;
    private final Function<SweepResult, Optional<CostComparison>> costCheck;
    private @Nullable String suiteFile;
    private @Nullable String suiteChoice;
    private boolean isSubset;

    /**
     * Creates the output.
     *
     * @param costCheck compares the real CPU costs after the runs, if they are measured
     */
    public BaselineOutput(
            Baseline baseline,
            SuiteChanges changes,
            BaselineComparison comparison,
            SweepExecution execution,
            Function<SweepResult, Optional<CostComparison>> costCheck) {
        this.baseline = baseline;
        this.changes = changes;
        this.comparison = comparison;
        this.execution = execution;
        this.costCheck = costCheck;
    }

    /**
     * Names the suite that runs.
     *
     * @param file null if the scenarios come from no file
     * @param choice the first line of the set-up; null for none
     * @param isChosenSubset whether the user named a suite that has only cases of the baseline, so that the others may be missing
     */
    public BaselineOutput ofSuite(@Nullable String file, @Nullable String choice, boolean isChosenSubset) {
        suiteFile = file;
        suiteChoice = choice;
        isSubset = isChosenSubset;
        return this;
    }

    @Override
    public void completed(SweepRun run) {
        comparison.completed(run);
    }

    @Override
    public String setUp(SweepPlan plan) {
        return SetUpText.ofCases(plan);
    }

    @Override
    public Outcome outcome(SweepResult result, double wallSeconds, RunLog log) {
        List<GatedCase> cases = comparison.gatedCases();
        boolean isAcrossRevisions = cases.stream().anyMatch(one -> one.gated().acrossRevisions());
        // other runs have other events, whose mean cost differs although no code is slower
        CostComparison costs =
                isAcrossRevisions ? null : costCheck.apply(result).orElse(null);
        BaselineReport report =
                new BaselineReport(cases, baseline.realCases(), baseline.lockstepVersion(), changes, isSubset, costs);
        // a run that is missing would count as a value that has been lost
        Outcome outcome = result.isComplete()
                ? report.outcome().gatedByBaseline()
                : new Outcome("Comparison with the baseline").undecided("nothing was compared");
        if (suiteChoice != null) {
            outcome.summary().setUp(suiteChoice);
        }
        if (!baseline.runtimeRevisions().equals(List.of(RuntimeRevision.LATEST))) {
            outcome.summary().findings(List.of(Wrapping.labelled("runtime", revisions(isAcrossRevisions))));
        }
        outcome.details().gap().cost(SweepLines.costFacts("compare", result, execution, wallSeconds));

        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("baselineVersion", baseline.lockstepVersion());
        json.put("baselineRuntimeRevisions", baseline.runtimeRevisions());
        json.put("seeds", baseline.seeds());
        json.put("complete", result.isComplete());
        json.put("regression", report.isRegression());
        json.put("acrossRevisions", report.acrossRevisions());

        json.put("cases", Lists.transform(cases, GatedCase::gated));
        json.put("suite", suiteFile);
        return outcome.json(() -> json);
    }

    private String revisions(boolean isAcrossRevisions) {
        return RuntimeRevision.text(baseline.runtimeRevisions()) + " in the baseline, and " + RuntimeRevision.LATEST
                + " here, so only runs with the same fingerprint are compared"
                + (isAcrossRevisions && baseline.costs() != null ? ", and the CPU time per event is not" : "");
    }
}
