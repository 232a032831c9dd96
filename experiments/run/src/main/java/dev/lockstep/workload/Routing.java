package dev.lockstep.workload;

/** How a generated operation finds its group. In every mode, key {@code kN} belongs to group {@code N mod groups}. */
public enum Routing {
    /**
     * {@link #CLIENT} where that changes little: without shared machines, for uniform keys without inserts, at least
     * one per group. Otherwise {@link #KEY}.
     */
    AUTO,
    /** The key is sampled first, and a client of its group invokes the operation. Skewed keys make hot groups. */
    KEY,
    /**
     * Each client uses only the keys of its own group, so all groups have the same load however skewed the keys are.
     * Groups are then independent, and can be simulated in parallel. It cannot route traces, inserts, or fewer keys
     * than groups.
     */
    CLIENT
}
