package dev.lockstep.bench;

import java.util.List;

/**
 * A case beside its baseline.
 *
 * @param name name of the case
 * @param seeds number of seeds that were run
 * @param same with how many of them the run was the same, event by event
 * @param newlyFailed with how many a check failed that held in the baseline
 * @param changes the metrics that differ, except those for which neither direction is better
 * @param notes metrics that are missing, new, redefined or hard to rate
 * @param missingRuns the number of runs of the baseline that were not repeated
 */
public record CaseComparison(
        String name,
        int seeds,
        int same,
        int newlyFailed,
        List<Change> changes,
        List<MetricNote> notes,
        int missingRuns) {

    /** Copies the lists. */
    public CaseComparison {
        changes = List.copyOf(changes);
        notes = List.copyOf(notes);
    }

    /** A comparison without notes or missing runs. */
    public CaseComparison(String name, int seeds, int same, int newlyFailed, List<Change> changes) {
        this(name, seeds, same, newlyFailed, changes, List.of(), 0);
    }

    /** Whether the case has become worse. */
    public boolean isRegression() {
        return newlyFailed > 0
                || changes.stream().anyMatch(Change::isWorse)
                || missingRuns > 0
                || notes.stream().anyMatch(note -> note.kind() == MetricNote.Kind.MISSING);
    }
}
