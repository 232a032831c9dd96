package dev.lockstep.scorecard;

import dev.lockstep.node.Internal;

/**
 * Why a criterion has no value.
 *
 * @param text the words in its cell
 * @param isFailure whether a check failed
 */
@Internal
public record Absence(String text, boolean isFailure) {

    public static final Absence NONE = of("");
    public static final Absence CHECK_FAILED = new Absence("check failed", true);
    static final Absence NO_SUCCESS = of("no operation succeeded");

    /** Returns a reason that is no failure. */
    public static Absence of(String text) {
        return new Absence(text, false);
    }

    /** Returns the reason to show for both: a failure, or else the first. */
    Absence or(Absence later) {
        return equals(NONE) || later.isFailure ? later : this;
    }
}
