package dev.lockstep.sweep;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.CheckSummary;
import java.util.List;

/**
 * What a sweep gave. It does not depend on the number of workers, but for {@code cpuSeconds}.
 *
 * @param plan what was to be run
 * @param runs number of runs that have ended, from the first of the grid on
 * @param cells one for each cell of the grid, also if it has no run
 * @param failed number of runs in which a check failed
 * @param failures the first of them, at most twenty
 * @param fingerprint of all runs, chained; 16 hexadecimal digits
 * @param cpuSeconds CPU time of all runs
 * @param undecided number of runs in which no check failed and some came to no answer
 * @param undecidedRuns the first of them, at most twenty
 * @param leftOut number of runs that were not needed, because their cells had enough seeds
 * @param checks the outcome of each check over all runs
 */
public record SweepResult(
        SweepPlan plan,
        int runs,
        List<CellResult> cells,
        int failed,
        List<FailedRun> failures,
        String fingerprint,
        double cpuSeconds,
        int undecided,
        List<UndecidedRun> undecidedRuns,
        int leftOut,
        CheckSummary checks) {

    /** A result in which every run was needed. */
    public SweepResult(
            SweepPlan plan,
            int runs,
            List<CellResult> cells,
            int failed,
            List<FailedRun> failures,
            String fingerprint,
            double cpuSeconds,
            int undecided,
            List<UndecidedRun> undecidedRuns) {
        this(plan, runs, cells, failed, failures, fingerprint, cpuSeconds, undecided, undecidedRuns, 0);
    }

    /** A result in which every check was decided. */
    public SweepResult(
            SweepPlan plan,
            int runs,
            List<CellResult> cells,
            int failed,
            List<FailedRun> failures,
            String fingerprint,
            double cpuSeconds) {
        this(plan, runs, cells, failed, failures, fingerprint, cpuSeconds, 0, List.of());
    }

    /** Copies the lists. */
    public SweepResult {
        cells = List.copyOf(cells);
        failures = List.copyOf(failures);
        undecidedRuns = List.copyOf(undecidedRuns);
    }

    /** A result that does not list its checks. */
    public SweepResult(
            SweepPlan plan,
            int runs,
            List<CellResult> cells,
            int failed,
            List<FailedRun> failures,
            String fingerprint,
            double cpuSeconds,
            int undecided,
            List<UndecidedRun> undecidedRuns,
            int leftOut) {
        this(
                plan,
                runs,
                cells,
                failed,
                failures,
                fingerprint,
                cpuSeconds,
                undecided,
                undecidedRuns,
                leftOut,
                CheckSummary.ofCounts(runs, failed, undecided));
    }

    /** Whether every run has ended that was needed. */
    public boolean isComplete() {
        return runs + leftOut == plan.runs();
    }

    /** Whether no check failed in the runs that have ended. Some may be undecided all the same. */
    public boolean held() {
        return failed == 0;
    }

    /** The metrics of the plan, and those that its runs reported without registering them. */
    @Internal
    public MetricRegistry metrics() {
        return plan.metrics()
                .withReported(cells.stream()
                        .flatMap(cell -> cell.measures().keySet().stream())
                        .distinct()
                        .toList());
    }
}
