package dev.lockstep.analysis;

import dev.lockstep.metric.Grader;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.protocol.Metric;
import dev.lockstep.threshold.ThresholdMeasure;

/**
 * A measure that should be as good as possible.
 *
 * @param measure the measure
 * @param isMaximized whether more is better, or less
 * @param isAssumed whether neither the registry nor the user gave the direction
 */
public record Objective(ThresholdMeasure measure, boolean isMaximized, boolean isAssumed) {

    /**
     * Reads the name of a metric. The prefix + or - overrides its registered direction; without any it is minimized.
     *
     * @param asker the option with its value, for messages
     * @throws dev.lockstep.data.InvalidInputException if there is no such measure
     */
    static Objective parse(String asker, String name, MetricRegistry metrics) {
        boolean isMarked = name.startsWith("+") || name.startsWith("-");
        ThresholdMeasure measure = ThresholdMeasure.of(asker, isMarked ? name.substring(1) : name, metrics);
        Metric metric = metrics.require(measure.figure());
        return isMarked
                ? new Objective(measure, name.startsWith("+"), false)
                : new Objective(measure, metric.direction() == Metric.Direction.HIGHER, !Grader.isDirected(metric));
    }

    /** What is wanted, such as {@code more throughput}. */
    public String text() {
        return (isMaximized ? "more " : "less ") + measure.name();
    }

    /** A value turned so that less is better. */
    double cost(double value) {
        return -Grader.gain(isMaximized, value);
    }
}
