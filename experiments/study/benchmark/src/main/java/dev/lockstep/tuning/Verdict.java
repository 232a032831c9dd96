package dev.lockstep.tuning;

/** The outcome of a search step. */
public enum Verdict {
    /** The step was accepted and is part of the setting. */
    KEPT,
    /** The step was rejected, because its gain was too small or not significant, or it violated a bound or lowered availability. */
    REVERTED,
    /** The step yields an invalid scenario. */
    REFUSED,
    /** A check failed in one of the step's runs. */
    FAILED,
    /** The search ended before the step was evaluated. */
    CUT_OFF
}
