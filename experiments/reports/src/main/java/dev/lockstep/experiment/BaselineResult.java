package dev.lockstep.experiment;

import dev.lockstep.bench.CaseComparison;
import dev.lockstep.bench.Change;
import dev.lockstep.bench.MetricNote;
import dev.lockstep.comparison.Difference;
import dev.lockstep.page.Tone;
import dev.lockstep.page.Verdict;
import dev.lockstep.report.Outcome;
import dev.lockstep.scenario.CheckStatus;
import java.util.List;
import java.util.Optional;

/**
 * The result of saving a baseline, or of comparing an {@link Experiment} with one. A comparison passes if all checks passed, every
 * cell was compared, and no metric is worse or inconclusive.
 */
public final class BaselineResult extends StudyResult<BaselineResult> {

    private final ExperimentResult runs;
    private final List<CaseComparison> cases;
    private final Optional<Verdict> failure;
    private final List<String> notes;

    /** Also reports the failure and the notes on standard error, for a caller that neither prints nor asserts. */
    BaselineResult(ExperimentResult runs, List<CaseComparison> cases, Optional<String> failure, List<String> notes) {
        this.runs = runs;
        this.cases = List.copyOf(cases);
        this.failure = failure.map(text -> new Verdict(Tone.BAD, text));
        this.notes = List.copyOf(notes);
        failure.ifPresent(text -> System.err.println("lockstep: " + text));
        notes.forEach(note -> System.err.println("lockstep: " + note));
        this.failure.ifPresent(runs.outcome().summary().findings(notes)::verdict);
    }

    /** Returns whether {@link #assertPassed} would return normally. */
    public boolean hasPassed() {
        return failure.isEmpty();
    }

    /**
     * Returns the metrics that became better or worse, each with the baseline's value first and the name of its case as the arm.
     * Missing values and lower bounds are omitted, so an empty list does not imply a pass.
     *
     * @throws IllegalStateException if the baseline was saved instead of compared, or a check failed or remained undecided
     */
    public List<Difference> differences() {
        if (runs.status() != CheckStatus.PASSED) {
            throw new IllegalStateException(runs.outcome().explanation());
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
        return runs.outcome();
    }
}
