package dev.lockstep.report;

import dev.lockstep.scenario.Violation;

/**
 * A violation in one line.
 *
 * @deprecated a violation has its own {@link Violation#text}
 */
@Deprecated
public final class ViolationText {

    private ViolationText() {}

    /** What was violated, at which event and time, and how it showed. */
    public static String of(Violation violation) {
        return violation.text();
    }
}
