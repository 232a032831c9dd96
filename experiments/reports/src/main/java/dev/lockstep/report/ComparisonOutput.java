package dev.lockstep.report;

import dev.lockstep.comparison.ArmComparison;
import dev.lockstep.comparison.PairedComparison;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Page;
import dev.lockstep.page.TextWriter;
import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepMetrics;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.threshold.Thresholds;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The output of a comparison: how each arm differs from the first. */
@Internal
public final class ComparisonOutput implements SweepOutput {

    private final SweepExecution execution;
    private final List<String> measures;
    private final double smallest;
    private final PairedComparison comparison;

    /**
     * Creates the output.
     *
     * @param measures the requested metrics; empty for the defaults
     * @param smallest the smallest relative difference that is reported as a finding
     */
    public ComparisonOutput(SweepExecution execution, List<String> measures, double smallest) {
        this.smallest = smallest;
        this.execution = execution;
        this.measures = List.copyOf(measures);
        this.comparison = new PairedComparison(execution.plan());
    }

    @Override
    public void completed(SweepRun run) {
        comparison.completed(run);
    }

    @Override
    public void printHeading(PrintStream out) {
        SweepPlan plan = execution.plan();
        List<Axis> grid = plan.axes().subList(0, plan.axes().size() - 1);
        List<String> arms = plan.axes().get(grid.size()).values();
        String cells = grid.stream()
                .map(axis -> axis.values().size() + " " + axis.path() + " x ")
                .collect(Collectors.joining());
        out.println("compare   " + String.join(" | ", arms) + "   " + cells
                + (grid.isEmpty() ? "" : arms.size() + " arms x ")
                + plan.seeds().count() + " seeds = " + plan.runs()
                + " runs");
    }

    @Override
    public Summary summary(SweepResult result, double wallSeconds) {
        return report().summary();
    }

    @Override
    public void print(PrintStream out, SweepResult result, double wallSeconds) {
        report().print(out);
        TextWriter.lines(cost(result, wallSeconds)).forEach(out::println);
        SweepLines.printChecks(result, out);
    }

    private Facts cost(SweepResult result, double wallSeconds) {
        return SweepLines.costFacts("compare", result, execution, wallSeconds);
    }

    @Override
    public Object toJson(SweepResult result, double wallSeconds) {
        Map<String, Object> json = new LinkedHashMap<>(report().toJson());
        json.put("runs", result.runs());
        json.put("complete", result.isComplete());
        json.put("failed", result.failed());
        SweepLines.putChecks(json, result);
        json.put("fingerprint", result.fingerprint());
        json.put("wallSeconds", wallSeconds);
        json.put("cpuSeconds", result.cpuSeconds());
        json.put("totalCpuSeconds", execution.totalCpuSeconds());
        return json;
    }

    @Override
    public Page page(SweepResult result, Thresholds thresholds, double wallSeconds, String command) {
        return ComparisonPage.of(report(), result, thresholds, command, cost(result, wallSeconds));
    }

    /** Returns the differences over all runs completed so far. */
    public ArmComparison differences() {
        return comparison.compare(SweepMetrics.compared(measures, comparison.measures()));
    }

    private ComparisonReport report() {
        return new ComparisonReport(differences(), smallest);
    }
}
