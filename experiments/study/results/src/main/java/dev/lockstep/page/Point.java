package dev.lockstep.page;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.Nullable;

/**
 * A point of a chart. On a categorical axis, its coordinate is the index of the category.
 *
 * @param x the x coordinate
 * @param y the y coordinate; NaN leaves a gap
 * @param low the lower end of its interval, along the y axis, or along the x axis if the y axis is categorical; null if
 *     there is no interval
 * @param high the upper end of its interval; null if there is none
 */
public record Point(
        double x, double y, @Nullable Double low, @Nullable Double high) {

    /**
     * Creates a point.
     *
     * @throws IllegalArgumentException if a number is infinite, x is NaN, or only one end of the interval is given
     */
    public Point {
        if (!Double.isFinite(x) || Double.isInfinite(y)) {
            throw new IllegalArgumentException("x=" + x + " y=" + y + " must be finite");
        }
        if ((low == null) != (high == null)) {
            throw new IllegalArgumentException("low=" + low + " high=" + high + " must both be set or both be null");
        }
        if (low != null && high != null && !(Double.isFinite(low) && Double.isFinite(high) && low <= high)) {
            throw new IllegalArgumentException("low=" + low + " high=" + high + " must be finite and in this order");
        }
    }

    /** Returns a point without an interval. */
    public static Point of(double x, double y) {
        return new Point(x, y, null, null);
    }

    /** Returns a copy with another interval. In a series of {@link Form#X_INTERVALS}, it lies along x. */
    @Internal
    public Point withInterval(double low, double high) {
        return new Point(x, y, low, high);
    }

    public Point withoutInterval() {
        return of(x, y);
    }
}
