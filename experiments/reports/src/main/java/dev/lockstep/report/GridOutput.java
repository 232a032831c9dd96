package dev.lockstep.report;

import dev.lockstep.analysis.AnalysisColumns;
import dev.lockstep.analysis.Questions;
import dev.lockstep.analysis.SweepAnalysis;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Page;
import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.CellColumns;
import dev.lockstep.sweep.Shard;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepMetrics;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.threshold.Thresholds;
import java.io.PrintStream;
import java.util.List;
import java.util.stream.Collectors;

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
    public void printHeading(PrintStream out) {
        SweepPlan plan = execution.plan();
        String fixed = plan.fixed().stream()
                .map(axis -> axis.path() + "=" + axis.values().get(0))
                .collect(Collectors.joining(" "));
        String sizes = plan.choice().isWholeGrid()
                ? plan.varying().stream()
                        .map(axis -> axis.values().size() + " " + axis.path() + " x ")
                        .collect(Collectors.joining())
                : plan.cells().size() + " cells of a "
                        + plan.choice().design().kind().words() + " over "
                        + plan.varying().stream().map(Axis::path).collect(Collectors.joining(" x ")) + " x ";
        int seeds = plan.seeds().count();
        int runs = plan.part(Shard.WHOLE).runs();
        String shard = plan.shard().equals(Shard.WHOLE)
                ? ""
                : ", of which shard " + plan.shard().text() + " has " + plan.runs();
        out.println("sweep   scenario " + plan.title() + (fixed.isEmpty() ? "" : " with " + fixed) + "   " + sizes
                + seeds + (seeds == 1 ? " seed = " : " seeds = ") + NumberFormats.counted(runs, "run") + shard);
    }

    @Override
    public Summary summary(SweepResult result, double wallSeconds) {
        return report(result, wallSeconds).summary();
    }

    @Override
    public void print(PrintStream out, SweepResult result, double wallSeconds) {
        report(result, wallSeconds).print(out);
    }

    List<String> shownMetrics(SweepResult result) {
        return report(result, 0).measures();
    }

    @Override
    public CellColumns columns() {
        return new AnalysisColumns(execution.plan(), analysis);
    }

    @Override
    public Object toJson(SweepResult result, double wallSeconds) {
        return report(result, wallSeconds).toJson();
    }

    @Override
    public Page page(SweepResult result, Thresholds thresholds, double wallSeconds, String command) {
        return SweepPage.of(report(result, wallSeconds), thresholds, command);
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
