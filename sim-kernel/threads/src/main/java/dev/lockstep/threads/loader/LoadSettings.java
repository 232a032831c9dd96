package dev.lockstep.threads.loader;

import dev.lockstep.node.RuntimeFeature;
import dev.lockstep.node.RuntimeRevision;

/**
 * The settings that determine how a guest's classes are rewritten and defined. Only guests with equal settings share classes.
 *
 * @param revision the first {@link RuntimeRevision} that rewrites classes in the same way as that of the run
 */
public record LoadSettings(int revision) {
    public static final LoadSettings LATEST = new LoadSettings(RuntimeRevision.LATEST);

    public LoadSettings {
        revision = RuntimeFeature.COMPLETE_JDK.isIn(revision) ? RuntimeRevision.LATEST : RuntimeRevision.FIRST;
    }

    /** Returns a copy for a run with the given revision. */
    public LoadSettings inRun(int runRevision) {
        return new LoadSettings(runRevision);
    }

    /** Returns whether classes are rewritten for {@link RuntimeFeature#COMPLETE_JDK}. */
    public boolean hasCompleteJdk() {
        return RuntimeFeature.COMPLETE_JDK.isIn(revision);
    }
}
