package dev.lockstep.sweep;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.scenario.CheckSummary;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of a sweep. Except for {@code cpuSeconds}, it does not depend on the number of workers.
 *
 * @param plan the plan that was executed
 * @param runs the number of completed runs, counted in grid order
 * @param cells the result of each cell, including cells without runs
 * @param failed the number of runs in which a check failed
 * @param failures the first failed runs, at most 20
 * @param fingerprint the chained fingerprint of all runs, as 16 hexadecimal digits
 * @param cpuSeconds the total CPU time of the runs
 * @param undecided the number of runs with an undecided check and no failed check
 * @param undecidedRuns the first undecided runs, at most 20
 * @param leftOut the number of runs skipped by the stopping rule
 * @param checks the outcome of each check over all runs
 * @param runtimeRevision the revision that gave the runs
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
        CheckSummary checks,
        int runtimeRevision) {

    public SweepResult {
        cells = List.copyOf(cells);
        failures = List.copyOf(failures);
        undecidedRuns = List.copyOf(undecidedRuns);
    }

    /**
     * Returns the result of the trials that an experiment has executed, in a plan of one cell.
     *
     * @param own further metrics, with a value for some or all of the trials
     */
    @Internal
    public static SweepResult ofTrials(SweepPlan plan, List<SweepRun> runs, Map<String, List<Measured>> own) {
        SweepSummary summary = new SweepSummary(plan);
        for (SweepRun run : runs) {
            Map<String, Measured> values = new LinkedHashMap<>(CellSample.valuesOf(run));
            values.keySet().removeAll(own.keySet());
            own.forEach((name, all) -> {
                if (run.result().held() && run.index() < all.size()) {
                    values.put(name, all.get(run.index()));
                }
            });
            summary.add(run, values);
        }
        summary.skip(plan.runs() - runs.size());
        return summary.result(RuntimeRevision.LATEST);
    }

    /** Returns whether every run has either completed or been skipped by the stopping rule. */
    public boolean isComplete() {
        return runs + leftOut == plan.runs();
    }

    /** Returns whether no check failed in the completed runs. Some checks may still be undecided. */
    public boolean held() {
        return failed == 0;
    }

    /** Returns the metrics of the plan, plus any unregistered metrics that its runs reported. */
    @Internal
    public MetricRegistry metrics() {
        return plan.metrics()
                .withReported(cells.stream()
                        .flatMap(cell -> cell.coverage().keySet().stream())
                        .distinct()
                        .toList());
    }
}
