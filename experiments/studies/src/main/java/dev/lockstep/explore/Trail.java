package dev.lockstep.explore;

import java.util.List;
import java.util.Set;

/**
 * How far a hunt has come, so that it can go on later.
 *
 * @param hunt what it has found
 * @param states abstract states of the protocol that it has seen
 * @param mergedRuns the number of runs from each shard that was merged into it; empty if there was no merge
 */
public record Trail(Hunt hunt, Set<Long> states, List<Integer> mergedRuns) {

    /** That of a hunt that has not begun. */
    public static final Trail NONE = new Trail(new Hunt(0, 0, 0, 0, 0, false, List.of()), Set.of());

    /** The progress of an exploration that was not merged from shards. */
    public Trail(Hunt hunt, Set<Long> states) {
        this(hunt, states, List.of());
    }

    /** Copies the collections. */
    public Trail {
        states = Set.copyOf(states);
        mergedRuns = List.copyOf(mergedRuns);
    }
}
