package dev.lockstep.protocol;

/** How a replica outside the {@link Core} is faulty, as the rest of the cluster sees it. */
public enum PermanentFault {
    /** It is down, paused, or cut off from the core and from all clients. */
    CRASH,
    /** It is cut off from the core in both directions, but clients can reach it. */
    ISOLATION,
    /** Some of its links with the core are cut, in one or both directions. */
    PARTIAL_CONNECTIVITY,
    /** It is slow or flapping, its links are slow or lossy, or it reaches the core but not every client. */
    DEGRADATION
}
