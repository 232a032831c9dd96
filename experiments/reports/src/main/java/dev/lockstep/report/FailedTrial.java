package dev.lockstep.report;

import dev.lockstep.check.FailedCode;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Violation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A trial in which a check failed.
 *
 * @param seed its seed
 * @param violation the check that did not hold
 */
public record FailedTrial(long seed, Violation violation) {

    /**
     * The first of the trials that failed, and the last one if it is a broken property, as that ended the trials.
     *
     * @param failed those that failed, in their order
     */
    static List<FailedTrial> listed(List<RunResult> failed, int most) {
        List<FailedTrial> listed = new ArrayList<>();
        for (int i = 0; i < failed.size(); i++) {
            Violation violation = failed.get(i).violations().get(0);
            boolean endsTrials = i == failed.size() - 1 && !FailedCode.isNamed(violation.invariant());
            if (i < most || endsTrials) {
                listed.add(new FailedTrial(failed.get(i).seed(), violation));
            }
        }
        return listed;
    }

    /**
     * The first failure of each check, and the seeds of all that are listed if there are several.
     *
     * @param count of the trials that failed, listed or not
     * @param trials that ran
     */
    static List<String> lines(List<FailedTrial> failed, int count, int trials) {
        List<String> lines = new ArrayList<>();
        Set<String> named = new HashSet<>();
        for (FailedTrial trial : failed) {
            if (named.add(trial.violation.invariant())) {
                lines.add("seed " + trial.seed + ": " + trial.violation.text());
            }
        }
        if (count > 1) {
            String seeds =
                    failed.stream().map(trial -> String.valueOf(trial.seed)).collect(Collectors.joining(", "));
            int more = count - failed.size();
            lines.add(Figures.whole(count) + " of " + Figures.whole(trials) + " trials failed: seeds " + seeds
                    + (more == 0 ? "" : " and " + Figures.whole(more) + " more"));
        }
        return lines;
    }
}
