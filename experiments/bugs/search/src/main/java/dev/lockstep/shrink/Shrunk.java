package dev.lockstep.shrink;

import dev.lockstep.node.Internal;
import dev.lockstep.store.Capsule;

/**
 * The result of shrinking.
 *
 * @param capsule reproduces the smallest run found that fails in the same way
 * @param stepsBefore the number of faults and administrative actions in the original run
 * @param steps the number of faults and administrative actions in the smallest run
 * @param runs the number of candidates tried
 * @param events the number of events in their runs
 * @param isCutShort whether a limit or a call to {@link Shrinker#stop} ended the search before it converged
 */
public record Shrunk(Capsule capsule, int stepsBefore, int steps, int runs, long events, boolean isCutShort) {

    /** Returns the result for a failure of which no candidate was tried. */
    @Internal
    public static Shrunk unchanged(Capsule capsule, boolean isCutShort) {
        int steps = Steps.count(capsule.resolvedScenario());
        return new Shrunk(capsule, steps, steps, 0, 0, isCutShort);
    }
}
