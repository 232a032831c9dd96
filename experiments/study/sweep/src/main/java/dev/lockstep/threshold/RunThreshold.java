package dev.lockstep.threshold;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of one threshold in one run, as the run database stores it.
 *
 * @param threshold the threshold as originally written
 * @param met whether the run met it, or null if that is unknown
 * @param outcome a description of the outcome, including the value
 */
@Internal
public record RunThreshold(String threshold, @Nullable Boolean met, String outcome) {

    /** Returns whether the run is known to have crossed the threshold. */
    public boolean crossed() {
        return met != null && !met;
    }
}
