package dev.lockstep.bottleneck;

/** The measured effect of a proposal. */
public enum Effect {
    /** The goal improved significantly, or by more than half if its interval is unreliable. */
    HELPED,
    /** The difference is not significant, or is smaller than 1%. */
    NOTHING,
    /** The goal worsened significantly, or availability fell. */
    WORSE,
    /** The proposal yields an invalid scenario, or fails a check. */
    REFUSED,
    /** No comparison was possible, because the goal had no value or only a lower bound or an unreliable interval. */
    NOT_COMPARED
}
