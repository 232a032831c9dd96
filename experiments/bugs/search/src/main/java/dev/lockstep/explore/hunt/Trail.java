package dev.lockstep.explore.hunt;

import dev.lockstep.coverage.CoverageSummary;
import dev.lockstep.scenario.CheckSummary;
import java.util.List;
import java.util.Set;

/**
 * The progress of an exploration, from which it can resume.
 *
 * @param hunt the result so far
 * @param states the hashes of the abstract states reached
 * @param mergedRuns the number of runs from each shard that was merged into it; empty if there was no merge
 */
public record Trail(Hunt hunt, Set<Long> states, List<Integer> mergedRuns) {

    /** The progress of an exploration that has not started. */
    public static final Trail NONE = new Trail(
            new Hunt(0, 0, 0, 0, 0, false, List.of(), null, CheckSummary.EMPTY, CoverageSummary.EMPTY), Set.of());

    /** Creates the progress of an exploration that was not merged from shards. */
    public Trail(Hunt hunt, Set<Long> states) {
        this(hunt, states, List.of());
    }

    public Trail {
        states = Set.copyOf(states);
        mergedRuns = List.copyOf(mergedRuns);
    }
}
