package dev.lockstep.page;

/** The mapping from an axis's values to positions. */
public enum Scale {
    /** A linear scale. */
    LINEAR,
    /** A logarithmic scale. Values of 0 or less appear only in the data table. */
    LOGARITHMIC,
    /**
     * A scale for percentiles from 0 up to, but excluding, 100. It expands the tail: 90, 99, 99.9 and so on are evenly
     * spaced.
     */
    PERCENTILE,
    /** Evenly spaced categories. A value is the zero-based index of its category. */
    CATEGORIES
}
