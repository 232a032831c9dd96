package dev.lockstep.report;

import dev.lockstep.analysis.AnalysisColumns;
import dev.lockstep.analysis.Questions;
import dev.lockstep.analysis.SweepAnalysis;
import dev.lockstep.node.Internal;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.sweep.CellColumns;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepMetrics;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.sweep.SweepRun;
import java.util.List;

/**
 * The output of a sweep, with one row per cell.
 *
 * @param measures the requested metrics; empty for the defaults
 * @param analysis the requested additional analyses
 */
@Internal
public record GridOutput(SweepExecution execution, List<String> measures, SweepAnalysis analysis)
        implements SweepOutput {

    /** Creates an output without additional analyses. */
    public GridOutput(SweepExecution execution, List<String> measures) {
        this(execution, measures, new SweepAnalysis(execution.plan(), List.of(), Questions.NONE));
    }

    @Override
    public void completed(SweepRun run) {
        analysis.completed(run);
    }

    @Override
    public Outcome outcome(SweepResult result, double wallSeconds, RunLog log) {
        return report(result, wallSeconds).outcome(log);
    }

    @Override
    public List<String> metrics(SweepResult result) {
        return report(result, 0).measures();
    }

    @Override
    public CellColumns columns() {
        return new AnalysisColumns(execution.plan(), analysis);
    }

    private SweepReport report(SweepResult result, double wallSeconds) {
        return new SweepReport(
                        result,
                        SweepMetrics.shown(measures, result),
                        execution.workers(),
                        wallSeconds,
                        execution.totalCpuSeconds())
                .with(analysis);
    }
}
