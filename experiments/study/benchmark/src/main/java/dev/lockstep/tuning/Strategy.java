package dev.lockstep.tuning;

/** How a search chooses the settings to try. */
public enum Strategy {
    /** A surrogate model chooses single runs first, and a coordinate search refines the best of them. */
    MODEL,
    /** The coordinate search alone. */
    COORDINATE
}
