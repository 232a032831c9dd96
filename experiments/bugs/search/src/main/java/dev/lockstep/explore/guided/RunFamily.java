package dev.lockstep.explore.guided;

/** A way of generating runs. */
public enum RunFamily {
    /** Short runs with single faults, and from covering arrays. */
    ENUMERATED(0.5),
    /** Short runs with sampled steps. */
    SHORT(1),
    /** Runs whose faults follow a few rates, and so overlap. */
    LONG(2),

    /** Variants of the runs that reached something new. */
    MUTATED(1),

    /** Runs whose faults are paced by the progress of the cluster. */
    ROUNDS(3),
    /** Runs with equivocation, and partitions that change with each round. They earn no yield, hence the high priority. */
    EQUIVOCATION(25),

    /** Runs that test liveness several times, and prolong a stall. They earn no yield. */
    EPISODES(4);

    /** Its relative part of the budget if all yields are equal. Long runs have the most faults per event. */
    final double priority;

    RunFamily(double priority) {
        this.priority = priority;
    }
}
