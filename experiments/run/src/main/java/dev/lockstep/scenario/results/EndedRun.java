package dev.lockstep.scenario.results;

import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Violation;
import java.util.List;
import java.util.function.Supplier;

/**
 * A simulated run that has ended and been checked. Its metrics are summarized on demand, because that takes longer than
 * the events of a short test. The components equal those of the {@link RunResult}.
 *
 * @param invoked the number of operations that clients invoked
 * @param summary computes the complete result once
 */
public record EndedRun(
        List<CheckResult> checks,
        List<Violation> violations,
        List<FaultWindow> faults,
        long invoked,
        Supplier<RunResult> summary) {

    /** Returns {@link RunResult#status}. */
    public CheckStatus status() {
        return CheckStatus.of(checks);
    }

    /** Returns the complete result. */
    public RunResult result() {
        return summary.get();
    }
}
