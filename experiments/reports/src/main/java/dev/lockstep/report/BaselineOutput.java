package dev.lockstep.report;

import dev.lockstep.bench.Baseline;
import dev.lockstep.bench.BaselineComparison;
import dev.lockstep.bench.CaseComparison;
import dev.lockstep.bench.SuiteChanges;
import dev.lockstep.cost.CostComparison;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Page;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.threshold.Thresholds;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The output of a sweep whose runs are compared with those of a baseline. */
@Internal
public final class BaselineOutput implements FormerOutput {

    private final Baseline baseline;
    private final SuiteChanges changes;
    private final BaselineComparison comparison;
    private final SweepExecution execution;
    private final Function<SweepResult, Optional<CostComparison>> costCheck;
    private @Nullable CostComparison costs;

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

    @Override
    public void completed(SweepRun run) {
        comparison.completed(run);
    }

    @Override
    public void printHeading(PrintStream out) {
        int cases = execution.plan().cells().size();
        int seeds = execution.plan().seeds().count();
        out.println("baseline   " + cases + (cases == 1 ? " case x " : " cases x ") + seeds
                + (seeds == 1 ? " seed = " : " seeds = ")
                + NumberFormats.counted(execution.plan().runs(), "run"));
    }

    @Override
    public Summary summary(SweepResult result, double wallSeconds) {
        costs = costCheck.apply(result).orElse(null);
        return report().lead();
    }

    @Override
    public void print(PrintStream out, SweepResult result, double wallSeconds) {
        SweepLines.printFindings(result, out);
        report().print(out);
    }

    @Override
    public Page page(SweepResult result, Thresholds thresholds, double wallSeconds, String command) {
        Facts cost = SweepLines.costFacts("baseline", result, execution, wallSeconds);
        return BaselinePage.of(report(), command, cost);
    }

    /** Returns the comparison of the runs received so far. */
    public BaselineReport report() {
        return new BaselineReport(comparison.cases(), baseline.realCases(), baseline.lockstepVersion(), costs)
                .with(changes)
                .acrossRevisions(baseline.runtimeRevisions(), execution.plan().runtimeRevisions());
    }

    @Override
    public Object toJson(SweepResult result, double wallSeconds) {
        costs = costCheck.apply(result).orElse(null);
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("baselineVersion", baseline.lockstepVersion());
        json.put("baselineRuntimeRevisions", baseline.runtimeRevisions());
        json.put("seeds", baseline.seeds());
        json.put("complete", result.isComplete());
        json.put("regression", !isGood());
        json.put("cases", comparison.cases());
        json.put("suiteChanges", changes);
        json.put("realCases", baseline.realCases());
        json.put("costs", costs);
        return json;
    }

    @Override
    public boolean isGood() {
        return comparison.cases().stream().noneMatch(CaseComparison::isRegression)
                && (costs == null || !costs.isRegression());
    }
}
