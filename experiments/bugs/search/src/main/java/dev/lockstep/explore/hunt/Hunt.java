package dev.lockstep.explore.hunt;

import dev.lockstep.coverage.CoverageSummary;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.results.RequiredChecks;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of an exploration.
 *
 * @param runs the number of completed runs
 * @param events the total number of events in those runs
 * @param states the number of distinct abstract states reached
 * @param wallSeconds the wall-clock time
 * @param cpuSeconds the CPU time of the process while it explored
 * @param isInterrupted whether the exploration was stopped early
 * @param findings the distinct failures, in the order in which they were found
 * @param scope the extent of an exhaustive search; null for other strategies
 * @param checks the outcomes of each check over all runs
 * @param coverage the coverage of all runs; empty for an exhaustive search
 */
public record Hunt(
        long runs,
        long events,
        long states,
        double wallSeconds,
        double cpuSeconds,
        boolean isInterrupted,
        List<Finding> findings,
        @Nullable Scope scope,
        CheckSummary checks,
        CoverageSummary coverage) {

    public Hunt {
        findings = List.copyOf(findings);
    }

    @Internal
    public Hunt withCoverage(CoverageSummary other) {
        return new Hunt(runs, events, states, wallSeconds, cpuSeconds, isInterrupted, findings, scope, checks, other);
    }

    /** Returns the check summary of runs for which only the number of failures is known. */
    static CheckSummary unrecorded(long runs, long failed) {
        if (runs == 0) {
            return CheckSummary.EMPTY;
        }
        CheckSummary.Counts counts = new CheckSummary.Counts(0, failed, runs - failed, 0);
        return new CheckSummary(
                counts,
                List.of(new CheckSummary.Total(
                        RequiredChecks.UNRECORDED, counts, null, "", "the outcomes of their checks were not stored")));
    }
}
