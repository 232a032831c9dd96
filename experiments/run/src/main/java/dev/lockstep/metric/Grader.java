package dev.lockstep.metric;

import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import java.util.OptionalDouble;

/**
 * Evaluates metric values for thresholds, benchmarks, searches, baselines, trends and Pareto fronts. An absent value
 * never meets a bound, and a change in a metric of unknown direction is never rated harmless.
 */
@Internal
public final class Grader {

    /** The excess of an absent value, and the cap for all other values. */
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

    /** Returns whether a value is present and meets a bound. */
    public static boolean meets(OptionalDouble value, Relation relation, double bound) {
        return value.isPresent() && relation.holds(value.getAsDouble(), bound);
    }

    /** Returns the value that decides whether a lower bound meets a bound. The true value may be any that is higher. */
    public static double ofLowerBound(double value, Relation relation, double bound) {
        boolean isFloor = relation == Relation.ABOVE || relation == Relation.AT_LEAST;
        return isFloor ? value : Math.max(value, Math.nextUp(bound));
    }

    /**
     * Returns the amount by which a value misses a bound, relative to the bound unless that is 0. The result is 0 if
     * and only if the bound is met.
     */
    public static double excess(OptionalDouble value, Relation relation, double bound) {
        if (meets(value, relation, bound)) {
            return 0;
        }
        double distance = Math.abs(value.orElse(Double.POSITIVE_INFINITY) - bound);
        return Math.clamp(bound == 0 ? distance : distance / Math.abs(bound), MIN_EXCESS, MAX_EXCESS);
    }

    /** Orients a value or difference so that larger is better. */
    public static double gain(boolean isMaximized, double value) {
        return isMaximized ? value : -value;
    }

    /** Returns whether higher or lower values of a metric are known to be better. */
    public static boolean isDirected(Metric metric) {
        return metric.direction() == Metric.Direction.HIGHER || metric.direction() == Metric.Direction.LOWER;
    }

    /**
     * Rates a change.
     *
     * @param tolerance the largest change to ignore, as a fraction of the earlier value. For a ratio, which is usually
     *     near 0 where any noise would exceed that, it is at least an absolute tolerance
     */
    public static Rating rate(Metric metric, double before, double now, double tolerance) {
        if (now == before || (Double.isFinite(before) && Math.abs(now - before) <= tolerance * scale(metric, before))) {
            return Rating.TOLERATED;
        }
        return switch (metric.direction()) {
            case HIGHER -> now > before ? Rating.BETTER : Rating.WORSE;
            case LOWER -> now < before ? Rating.BETTER : Rating.WORSE;
            case NEITHER -> Rating.NEUTRAL;
            case UNKNOWN -> Rating.UNRATED;
        };
    }

    /** Returns the amount of which a tolerance is a fraction. */
    public static double scale(Metric metric, double before) {
        return Math.max(Math.abs(before), metric.unit() == Metric.Unit.RATIO ? 1 : 0);
    }
}
