package dev.lockstep.experiment;

import dev.lockstep.bench.CaseComparison;
import dev.lockstep.bench.Change;
import dev.lockstep.bench.MetricNote;
import dev.lockstep.comparison.Difference;
import dev.lockstep.results.Outcome;
import dev.lockstep.scenario.Conclusion;
import dev.lockstep.views.OutcomeText;
import java.util.List;

/**
 * The result of saving a baseline, or of comparing an {@link Experiment} with one. A comparison passes if all checks passed, every
 * cell was compared, and no gated metric is worse or inconclusive.
 */
public final class BaselineResult extends StudyResult<BaselineResult> {

    private final Outcome outcome;
    private final List<CaseComparison> cases;

    BaselineResult(Outcome outcome, List<CaseComparison> cases) {
        this.outcome = outcome;
        this.cases = List.copyOf(cases);
    }

    /** Returns whether {@link #assertPassed} would return normally. */
    public boolean hasPassed() {
        return outcome.status() == Conclusion.PASSED;
    }

    /**
     * Returns the gated metrics that became better or worse, each with the baseline's value first and the name of its case as the arm.
     * Missing values and lower bounds are omitted, so an empty list does not imply a pass.
     *
     * @throws IllegalStateException if the baseline was saved instead of compared, a check failed or remained undecided, or the runs differ
     *     from those of a baseline of another runtime revision
     */
    public List<Difference> differences() {
        if (!outcome.log().checks().allPassed() || cases.stream().anyMatch(CaseComparison::acrossRevisions)) {
            throw new IllegalStateException(OutcomeText.explanation(outcome));
        }
        if (cases.isEmpty()) {
            throw new IllegalStateException("nothing was compared, because the baseline was to be saved");
        }
        return cases.stream()
                .flatMap(one -> one.changes().stream().map(Change::difference).filter(change -> isExact(one, change)))
                .toList();
    }

    private static boolean isExact(CaseComparison one, Difference change) {
        return one.notes().stream()
                .noneMatch(note -> note.kind() == MetricNote.Kind.LOWER_BOUND
                        && note.measure().equals(change.measure()));
    }

    @Override
    Outcome outcome() {
        return outcome;
    }
}
