package dev.lockstep.explore.hunt;

import dev.lockstep.node.Internal;

/** The work that a search may save in a {@link GeneratedRun}. */
@Internal
public enum Shortcuts {
    /** The run lasts as long as its scenario says, because the user has chosen that length. */
    NONE,
    /** The run may end once it has settled, because its generator has chosen the length. */
    EARLY_END
}
