package dev.lockstep.analysis;

import dev.lockstep.metric.Grader;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.protocol.Metric;
import dev.lockstep.threshold.ThresholdMeasure;

/**
 * A metric to optimize, and its direction.
 *
 * @param measure the metric
 * @param isMaximized whether higher values are better
 * @param isAssumed whether the direction was assumed because neither the registry nor the user specified it
 */
public record Objective(ThresholdMeasure measure, boolean isMaximized, boolean isAssumed) {

    /**
     * Parses a metric name. A {@code +} or {@code -} prefix overrides the registered direction; a metric with neither
     * is minimized.
     *
     * @param option the option and its value, for error messages
     * @throws dev.lockstep.data.InvalidInputException if the metric is unknown
     */
    static Objective parse(String option, String name, MetricRegistry metrics) {
        boolean isMarked = name.startsWith("+") || name.startsWith("-");
        ThresholdMeasure measure = ThresholdMeasure.of(option, isMarked ? name.substring(1) : name, metrics);
        Metric metric = metrics.require(measure.figure());
        return isMarked
                ? new Objective(measure, name.startsWith("+"), false)
                : new Objective(measure, metric.direction() == Metric.Direction.HIGHER, !Grader.isDirected(metric));
    }

    /** Describes the objective, such as {@code more throughput}. */
    public String text() {
        return (isMaximized ? "more " : "less ") + measure.name();
    }

    /** Converts a value to a cost, for which lower is always better. */
    double cost(double value) {
        return -Grader.gain(isMaximized, value);
    }
}
