package dev.lockstep.report;

import dev.lockstep.bottleneck.BottleneckAnalysis;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Page;
import dev.lockstep.page.TextWriter;
import dev.lockstep.page.Tone;
import dev.lockstep.page.Verdict;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.threshold.Thresholds;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reports the bottleneck of a scenario. */
@Internal
public final class DiagnosisOutput implements FormerOutput {

    private final BottleneckAnalysis analysis;
    private final SweepExecution execution;
    private final boolean isCommandLine;
    private CheckSummary feasibleChecks = CheckSummary.EMPTY;
    private boolean hasOriginalFailed;
    private int infeasibleRuns;

    public DiagnosisOutput(BottleneckAnalysis analysis, SweepExecution execution, boolean isCommandLine) {
        this.isCommandLine = isCommandLine;
        this.analysis = analysis;
        this.execution = execution;
    }

    @Override
    public void completed(SweepRun run) {
        analysis.completed(run);
        if (run.result().held()) {
            feasibleChecks = feasibleChecks.plus(run.result().checks());
        } else if (run.cell().index() == 0) {
            hasOriginalFailed = true;
        } else {
            infeasibleRuns++;
        }
    }

    public SweepResult forExitCode(SweepResult all) {
        return hasOriginalFailed || all.held()
                ? all
                : new SweepResult(
                        all.plan(),
                        all.runs(),
                        all.cells(),
                        0,
                        List.of(),
                        all.fingerprint(),
                        all.cpuSeconds(),
                        all.undecided(),
                        all.undecidedRuns(),
                        all.leftOut(),
                        feasibleChecks);
    }

    @Override
    public Outcome outcome(SweepResult result, double wallSeconds, RunLog log) {
        Outcome outcome = FormerOutput.super
                .outcome(result, wallSeconds, log)
                .fields(new RunLogReport(RunLog.of(forExitCode(result))).fields());
        return hasOriginalFailed ? outcome : outcome.toleratingFailures();
    }

    @Override
    public void printHeading(PrintStream out) {
        int proposals = execution.plan().cells().size() - 1;
        out.println("diagnose   scenario " + execution.plan().name() + " and " + proposals + " proposals   "
                + execution.plan().seeds().count() + " seeds = "
                + execution.plan().runs() + " runs");
    }

    @Override
    public Summary summary(SweepResult result, double wallSeconds) {
        Summary summary = new DiagnosisReport(analysis.diagnosis(), isCommandLine).summary();
        return hasOriginalFailed || infeasibleRuns == 0
                ? summary
                : summary.verdict(new Verdict(
                        Tone.WARNING,
                        "some changes are infeasible, because a check failed in " + infeasibleRuns + " of their runs"));
    }

    @Override
    public void print(PrintStream out, SweepResult result, double wallSeconds) {
        new DiagnosisReport(analysis.diagnosis(), isCommandLine).print(out);
        TextWriter.lines(SweepLines.costFacts("diagnose", result, execution, wallSeconds))
                .forEach(out::println);
        SweepLines.printChecks(result, out);
    }

    @Override
    public Page page(SweepResult result, Thresholds thresholds, double wallSeconds, String command) {
        return DiagnosisPage.of(analysis.diagnosis(), isCommandLine, result.held(), command);
    }

    @Override
    public Object toJson(SweepResult all, double wallSeconds) {
        SweepResult result = forExitCode(all);
        Map<String, Object> json =
                new LinkedHashMap<>(new DiagnosisReport(analysis.diagnosis(), isCommandLine).toJson());
        json.put("runs", result.runs());
        json.put("complete", result.isComplete());
        json.put("failed", result.failed());
        json.put("infeasibleRuns", infeasibleRuns);
        json.put("wallSeconds", wallSeconds);
        json.put("cpuSeconds", result.cpuSeconds());
        json.put("totalCpuSeconds", execution.totalCpuSeconds());
        return json;
    }
}
