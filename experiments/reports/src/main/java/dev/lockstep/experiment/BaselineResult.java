package dev.lockstep.experiment;

import dev.lockstep.bench.CaseComparison;
import dev.lockstep.bench.Change;
import dev.lockstep.bench.MetricNote;
import dev.lockstep.comparison.Difference;
import dev.lockstep.page.Block;
import dev.lockstep.page.Page;
import dev.lockstep.page.Prose;
import dev.lockstep.page.Section;
import dev.lockstep.page.Tone;
import dev.lockstep.page.Verdict;
import dev.lockstep.report.Summary;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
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
        runs.whyNotPassed().ifPresent(explanation -> {
            throw new IllegalStateException(explanation);
        });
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
    void printHeading(PrintStream out) {
        runs.printHeading(out);
    }

    @Override
    Summary summary() {
        Summary own = new Summary().findings(notes);
        failure.ifPresent(own::verdict);
        return runs.summary().with(own);
    }

    @Override
    void printDetails(PrintStream out) {
        runs.printDetails(out);
        failure.ifPresent(verdict -> out.println(verdict.text()));
    }

    @Override
    Page page(String command) {
        Page page = runs.page(command);
        List<Section> sections = new ArrayList<>(page.sections());
        List<Block> opening = new ArrayList<>();
        failure.ifPresent(opening::add);
        notes.forEach(note -> opening.add(new Prose(note)));
        opening.addAll(sections.get(0).blocks());
        sections.set(0, new Section(sections.get(0).heading(), opening));
        return new Page(page.title(), page.subtitle(), sections);
    }

    @Override
    Collection<Integer> runtimeRevisions() {
        return runs.runtimeRevisions();
    }

    @Override
    Optional<String> whyNotPassed() {
        return failure.map(verdict -> text(cases.isEmpty()
                        ? summary()::print
                        : out -> summary().printBefore(this::printDetails, out))
                .strip());
    }
}
