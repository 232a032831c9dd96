package dev.lockstep.metric;

import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import java.util.OptionalDouble;

/**
 * Rates values for thresholds, benchmarks, searches, baselines, trends and Pareto fronts. An absent value meets no bound, and a
 * change in a metric of unknown direction is never rated harmless.
 */
@Internal
public final class Grader {

    /** The excess of an absent value, and the cap for any other. */
    private static final double MAX_EXCESS = 1_000;

    /** The excess of a value that equals a strict bound. */
    private static final double MIN_EXCESS = 1e-9;

    /** The rating of a change. */
    public enum Rating {
        /** Within the tolerance. */
        TOLERATED,
        /** An improvement. */
        BETTER,
        /** A regression. */
        WORSE,
        /** A change in a metric for which neither direction is better. */
        NEUTRAL,
        /** A change in a metric of unknown direction, which may be a regression. */
        UNRATED
    }

    private Grader() {}

    /** Whether a value is present and meets a bound. */
    public static boolean meets(OptionalDouble value, Relation relation, double bound) {
        return value.isPresent() && relation.holds(value.getAsDouble(), bound);
    }

    /** How far a value misses a bound, relative to the bound unless that is 0. It is 0 exactly if the bound is met. */
    public static double excess(OptionalDouble value, Relation relation, double bound) {
        if (meets(value, relation, bound)) {
            return 0;
        }
        double distance = Math.abs(value.orElse(Double.POSITIVE_INFINITY) - bound);
        return Math.max(MIN_EXCESS, Math.min(MAX_EXCESS, bound == 0 ? distance : distance / Math.abs(bound)));
    }

    /** A value or difference with its sign chosen so that more is better. */
    public static double gain(boolean isMaximized, double value) {
        return isMaximized ? value : -value;
    }

    /** Whether a metric has a better direction. */
    public static boolean isDirected(Metric metric) {
        return metric.direction() == Metric.Direction.HIGHER || metric.direction() == Metric.Direction.LOWER;
    }

    /**
     * Rates a change.
     *
     * @param tolerance the change that is ignored, as a fraction of the earlier value. A ratio is usually close to 0, where any
     *     noise would exceed that, so it may move by the tolerance itself
     */
    public static Rating rate(Metric metric, double before, double now, double tolerance) {
        double scale = Math.max(Math.abs(before), metric.unit() == Metric.Unit.RATIO ? 1 : 0);
        if (now == before || (Double.isFinite(before) && Math.abs(now - before) <= tolerance * scale)) {
            return Rating.TOLERATED;
        }
        return switch (metric.direction()) {
            case HIGHER -> now > before ? Rating.BETTER : Rating.WORSE;
            case LOWER -> now < before ? Rating.BETTER : Rating.WORSE;
            case NEITHER -> Rating.NEUTRAL;
            case UNKNOWN -> Rating.UNRATED;
        };
    }
}
