package dev.lockstep.page;

/** The status that a colour conveys. Colour is used only together with text that says the same. */
public enum Tone {
    /** Neutral. */
    PLAIN,
    /** A success. */
    GOOD,
    /** A result that needs attention. */
    WARNING,
    /** A failure. */
    BAD
}
