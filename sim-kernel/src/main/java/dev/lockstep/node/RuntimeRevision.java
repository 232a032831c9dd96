package dev.lockstep.node;

/**
 * The revisions of simulated behaviour. A change to anything that decides a run, including a default or a preset, applies
 * only from a new revision, so that stored runs still repeat. {@link RuntimeFeature} lists the changes.
 */
@Internal
public final class RuntimeRevision {
    /** The revision of stored runs of the thread runtime that name none. */
    public static final int FIRST = 1;

    /** The revision of runs whose scenario names none. */
    public static final int LATEST = 10;

    private RuntimeRevision() {}

    /** Throws an {@link IllegalArgumentException} unless this release has the revision. */
    public static void requireKnown(int revision) {
        if (revision < FIRST || revision > LATEST) {
            throw new IllegalArgumentException("runtimeRevision=" + revision + " must be between " + FIRST + " and "
                    + LATEST + ", the latest of this release");
        }
    }
}
