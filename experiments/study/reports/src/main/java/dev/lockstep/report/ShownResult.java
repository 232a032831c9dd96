package dev.lockstep.report;

import dev.lockstep.node.Internal;
import dev.lockstep.results.Outcome;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.threshold.Thresholds;

/** One run or a series of trials, as an experiment reports it. */
@Internal
public interface ShownResult {

    CheckSummary checks();

    /** Returns the answer and the details, without a verdict. */
    Outcome content();

    /** Adds the verdict in the words that scripts match. The log has no other runs. */
    Outcome withVerdict(Outcome content, RunLog log);

    /** Returns the outcome if the runs were not logged. */
    default Outcome alone(Thresholds thresholds) {
        return withVerdict(content(), RunLog.of(checks()).evaluating(thresholds));
    }
}
