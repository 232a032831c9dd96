package dev.lockstep.node;

/**
 * The revisions of the runtime for libraries with their own threads. A change to a guest's schedule, hashes or disk
 * applies only from a new revision, so that stored runs still repeat.
 */
@Internal
public final class RuntimeRevision {
    /** The revision of stored runs that name none. */
    public static final int FIRST = 1;

    /** The first revision in which scheduling choices and a guest's random numbers are keyed. */
    public static final int KEYED = 3;

    /** The first revision in which shutdown hooks run, a server's changed files are replaced, and loopback has a latency. */
    public static final int UPGRADES = 4;

    /** The revision of runs whose scenario names none. */
    public static final int LATEST = UPGRADES;

    private RuntimeRevision() {}
}
