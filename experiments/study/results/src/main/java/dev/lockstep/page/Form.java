package dev.lockstep.page;

import dev.lockstep.node.Internal;

/** The way in which a series is drawn. */
public enum Form {
    /** A line through the points. */
    LINE,
    /** A line through the points, with a shaded band for their intervals. */
    BAND,
    /** A step line, which is constant up to the next point. */
    STEP,
    /** Unconnected points. */
    POINTS,
    /** Bars grouped with those of other series; one axis must be categorical. */
    BARS,
    /** Bars stacked on those of other series; one axis must be categorical. */
    STACKED_BARS,
    /** Box plots over a categorical x axis. A point is the median, and its interval reaches from the lowest to the highest value. */
    @Internal
    BOXES,
    /** Not drawn itself: the interval of each point is the box of the point with the same coordinates in {@link #BOXES}. */
    @Internal
    QUARTILES,
    /** Not drawn itself: marks these points of the series with the same name as lower bounds. */
    @Internal
    LOWER_BOUNDS,
    /** Not drawn itself: marks the intervals of these points of the series with the same name as unreliable. */
    @Internal
    UNRELIABLE,
    /** Like {@link #LOWER_BOUNDS}, for the x coordinate of a chart with two numeric axes. */
    @Internal
    X_LOWER_BOUNDS,
    /**
     * Not drawn itself: the interval of each point lies along x, and belongs to the point with the same coordinates in
     * the series with the same name. See {@link Point#withInterval}.
     */
    @Internal
    X_INTERVALS;

    public boolean isMark() {
        return this == LOWER_BOUNDS
                || this == UNRELIABLE
                || this == X_LOWER_BOUNDS
                || this == X_INTERVALS
                || this == QUARTILES;
    }

    /** Returns whether this form draws bars, and so requires a categorical axis. */
    public boolean isBars() {
        return this == BARS || this == STACKED_BARS;
    }
}
