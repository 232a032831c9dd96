package dev.lockstep.workload;

/** The arrival process of an open loop. */
public enum Arrivals {
    /** Evenly spaced arrivals. Clients are staggered so that their combined arrivals are also evenly spaced. */
    CONSTANT,
    /** Independent, exponentially distributed inter-arrival times, as from a large population of independent users. */
    POISSON
}
