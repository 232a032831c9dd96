package dev.lockstep.scenario.results;

import dev.lockstep.measure.OperationCounts;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Verdict;
import dev.lockstep.scenario.Violation;
import java.util.List;
import java.util.function.Supplier;

/**
 * A simulated run that has ended and been checked. Its metrics are summarized on demand, because that takes longer than
 * the events of a short test. The components equal those of the {@link RunResult}.
 *
 * @param operations the number of operations by outcome
 * @param summary computes the complete result once
 */
public record EndedRun(
        Verdict verdict,
        List<CheckResult> checks,
        List<Violation> violations,
        List<FaultWindow> faults,
        OperationCounts operations,
        Supplier<RunResult> summary) {

    /** Returns the complete result. */
    public RunResult result() {
        return summary.get();
    }
}
