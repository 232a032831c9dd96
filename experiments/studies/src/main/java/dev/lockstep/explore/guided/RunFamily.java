package dev.lockstep.explore.guided;

/** A way of generating runs. Each finds bugs that the others miss. */
public enum RunFamily {
    /** Short runs with single faults, and from covering arrays. */
    ENUMERATED,
    /** Short runs with sampled steps. */
    SHORT,
    /** Swarm runs, most with triggers. */
    LONG,
    /** Variants of the runs that reached something new. */
    MUTATED
}
