package dev.lockstep.bench;

import java.util.List;
import java.util.function.Predicate;

/**
 * The comparison of one case with its baseline.
 *
 * @param name the name of the case
 * @param seeds the number of seeds that were run
 * @param same the number of seeds whose run was identical, event for event
 * @param newlyFailed the number of seeds that passed their checks in the baseline and now fail
 * @param changes the metrics that differ, except those for which neither direction is better
 * @param notes metrics that are missing, new, redefined or hard to rate
 * @param missingRuns the number of baseline runs that were not repeated
 * @param acrossRevisions whether the baseline is of another runtime revision and a run differs. No metric is then compared,
 *     because the change of the simulator could offset a regression, or imitate one
 */
public record CaseComparison(
        String name,
        int seeds,
        int same,
        int newlyFailed,
        List<Change> changes,
        List<MetricNote> notes,
        int missingRuns,
        boolean acrossRevisions) {

    public CaseComparison {
        changes = List.copyOf(changes);
        notes = List.copyOf(notes);
    }

    /** Returns whether a check newly fails, a metric is worse or missing, or a run is missing. */
    public boolean isWorse() {
        return (newlyFailed > 0 && !acrossRevisions)
                || changes.stream().anyMatch(Change::isWorse)
                || missingRuns > 0
                || notes.stream().anyMatch(MetricNote::losesValues);
    }

    /** Returns the same with only the changes and notes of some metrics. */
    CaseComparison only(Predicate<String> isKept) {
        return new CaseComparison(
                name,
                seeds,
                same,
                newlyFailed,
                changes.stream()
                        .filter(change -> isKept.test(change.difference().measure()))
                        .toList(),
                notes.stream().filter(note -> isKept.test(note.measure())).toList(),
                missingRuns,
                acrossRevisions);
    }
}
