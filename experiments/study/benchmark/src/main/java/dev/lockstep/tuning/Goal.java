package dev.lockstep.tuning;

import dev.lockstep.comparison.Difference;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.metric.Grader;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Estimate.Bound;
import dev.lockstep.threshold.ThresholdMeasure;
import dev.lockstep.threshold.Unit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The metric to optimize, and its direction.
 *
 * @param name the name of the metric
 * @param isMaximized whether higher values are better
 * @param measure extracts the metric from a run; null for the saturation rate, which requires its own search
 */
public record Goal(
        String name, boolean isMaximized, @Nullable ThresholdMeasure measure) {

    /** The name of the goal that maximizes the open-loop rate at which the bounds are met. */
    public static final String SATURATION = "saturation";

    /** Returns the names of the metrics that a scenario selects, except this goal. */
    @Internal
    public List<String> otherMetrics(Scenario scenario) {
        return MetricRegistry.selectedIn(scenario).stream()
                .filter(metric -> measure == null || !metric.equals(measure.figure()))
                .toList();
    }

    /**
     * Parses a goal using the metrics of a registry, such as {@code MetricRegistry.of(scenario)}.
     *
     * @throws InvalidInputException if the metric is unknown
     */
    public static Goal parse(String name, boolean isMaximized, MetricRegistry metrics) {
        String option = (isMaximized ? "--maximize " : "--minimize ") + name;
        if (!name.equals(SATURATION)) {
            return new Goal(
                    name, isMaximized, ThresholdMeasure.of(option, name, metrics.withReported(List.of(SATURATION))));
        }
        if (!isMaximized) {
            throw new InvalidInputException(option + " must be maximized: a lower capacity is never better");
        }
        return new Goal(name, true, null);
    }

    /** Returns the unit symbol of the goal, or an empty string for plain numbers and fractions. */
    public String unit() {
        if (measure == null) {
            return "operations/s";
        }
        return switch (measure.unit()) {
            case MILLIS -> "ms";
            case SECONDS -> "s";
            case SHARE, NUMBER -> "";
        };
    }

    /** Formats a value with its unit. */
    public String text(double value) {
        if (measure != null && measure.unit() != Unit.NUMBER) {
            return measure.text(value);
        }
        double size = Math.abs(value);
        return NumberFormats.fixedOrSmall(value, size >= 1_000 ? 0 : size >= 10 ? 1 : 3);
    }

    /**
     * Converts a difference to a relative gain, which is positive for an improvement. Returns null if the baseline
     * value is 0.
     */
    public @Nullable Estimate gain(Difference difference) {
        double base = Math.abs(difference.first());
        if (base == 0) {
            return null;
        }
        Estimate estimate = difference.difference();
        Double deviation = estimate.standardDeviation();
        Double halfWidth = estimate.halfWidth();
        return new Estimate(
                        estimate.runs(),
                        better(estimate.mean()) / base,
                        deviation == null ? null : (Double) (deviation / base),
                        halfWidth == null ? null : (Double) (halfWidth / base))
                .marked(boundOfGain(estimate.bound()), estimate.unreliable());
    }

    /** Returns the relative gain of one setting over another, or null if it is unknown. Over a lower bound, it is one too. */
    @Nullable
    Estimate gain(Evaluation before, Evaluation after) {
        return isComparable(before, after) ? gain(difference(before, after)) : null;
    }

    private @Nullable Bound boundOfGain(@Nullable Bound ofDifference) {
        if (isMaximized || ofDifference == null || ofDifference == Bound.UNKNOWN) {
            return ofDifference;
        }
        return ofDifference == Bound.LOWER ? Bound.UPPER : Bound.LOWER;
    }

    Difference difference(Evaluation before, Evaluation after) {
        return Difference.ofObservations(name, "", before.observations(), after.observations());
    }

    /** Returns whether the values of two settings can prove that the second is better. */
    boolean isComparable(Evaluation before, Evaluation after) {
        return before.isMeasured()
                && after.isMeasured()
                && !isCensored(after)
                && !(isMaximized && before.isLowerBound());
    }

    /** Returns whether a run ended before the goal was known. A capacity at the limit of its search is not, because that load has passed. */
    boolean isCensored(Evaluation evaluation) {
        return measure != null && evaluation.isLowerBound();
    }

    /** Returns the improvement that a difference represents, negating it for a minimized goal. */
    double better(double difference) {
        return Grader.gain(isMaximized, difference);
    }
}
