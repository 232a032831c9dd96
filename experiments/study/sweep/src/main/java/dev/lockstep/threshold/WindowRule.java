package dev.lockstep.threshold;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.measure.LatencySummary;
import dev.lockstep.measure.latency.LatencyPercentile;
import dev.lockstep.measure.window.LoadWindow;
import dev.lockstep.measure.window.OperationWindow;
import dev.lockstep.metric.Grader;
import dev.lockstep.metric.Relation;
import dev.lockstep.metric.ResourceMetrics;
import dev.lockstep.realtime.ResourceFigure;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalDouble;

/** The bound of a windowed threshold, and the rules that give one window its value. */
record WindowRule(String text, ThresholdMeasure measure, Relation relation, double bound, long lengthNanos) {

    static final String NO_SUCCESS = "no operation succeeded";

    private static final String SUCCEEDED = "operationsSucceeded";
    private static final Duration MIN_LENGTH = Duration.ofMillis(100);

    /**
     * Parses the length of a window.
     *
     * @param source the option and the full threshold, for error messages
     * @throws InvalidInputException if the length is invalid, or windows do not have the metric
     */
    static long parseLength(String source, String length, ThresholdMeasure measure) {
        if (ResourceMetrics.isResource(measure.figure())) {
            return ResourceWindows.requireValid(source, measure, parseLength(source, length));
        }
        try {
            LatencyPercentile percentile = measure.percentile();
            if ((percentile == null || percentile.access() != null)
                    && !OperationWindow.names().contains(measure.figure())) {
                OperationWindow.requireMetric(measure.name());
            }
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(source + ": " + e.getMessage(), e);
        }
        return parseLength(source, length);
    }

    private static long parseLength(String source, String length) {
        String problem = source + ": the window after 'over' must be a duration of at least 100ms, such as 5s";
        try {
            Duration parsed = DurationText.parse(length);
            if (parsed.compareTo(MIN_LENGTH) >= 0) {
                return parsed.toNanos();
            }
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new InvalidInputException(problem, e);
        }
        throw new InvalidInputException(problem);
    }

    /** Returns the sampled resource that this bounds, or empty if it bounds a metric of the operations. */
    Optional<ResourceFigure> resource() {
        return ResourceMetrics.figure(measure.figure());
    }

    /** Returns whether the value depends on the offered load and on the length of the window. */
    boolean isRate() {
        return measure.figure().equals("operationsPerSecond")
                || measure.figure().equals(SUCCEEDED);
    }

    boolean isMetBy(OptionalDouble value) {
        return Grader.meets(value, relation, bound);
    }

    /** Returns the worse of two values. An absent value is the worst. */
    OptionalDouble worse(OptionalDouble one, OptionalDouble other) {
        if (one.isEmpty() || other.isEmpty()) {
            return OptionalDouble.empty();
        }
        return relation.isWorse(other.getAsDouble(), one.getAsDouble(), bound) ? other : one;
    }

    String text(OptionalDouble value) {
        return value.isEmpty() ? NO_SUCCESS : measure.text(value.getAsDouble());
    }

    /** Returns whether a window can meet or cross the threshold. One without load, or with only recent requests, cannot. */
    boolean appliesTo(LoadWindow window) {
        OperationWindow operations = window.operations();
        if (isRate()) {
            // the last responses to a burst are not load
            return operations.invoked() > 0 || operations.pending() > 0;
        }
        if (operations.isIdle()) {
            return false;
        }
        return value(window).isPresent()
                || operations.completed() > 0
                || window.isStalled()
                || (isLatencyLimit() && !isMetBy(latencyWithWaiting(window)));
    }

    /** Returns the value of a window, which is empty in an outage. */
    OptionalDouble value(LoadWindow window) {
        OperationWindow operations = window.operations();
        LatencyPercentile percentile = measure.percentile();
        OptionalDouble value = percentile == null
                ? operations.value(measure.figure())
                : window.ofSuccesses().millis(percentile);
        if (isLatencyLimit()) {
            return worse(value, latencyWithWaiting(window));
        }
        return switch (measure.figure()) {
            // as in a whole run, overdue operations have failed
            case "failedShare", "succeededShare" -> valueWith(operations, window.overdue(), operations.latency());
            // the last window can have another length
            case SUCCEEDED ->
                OptionalDouble.of(operations.succeeded()
                        * ((double) lengthNanos / (operations.endNanos() - operations.startNanos())));
            default -> value;
        };
    }

    /** Returns whether this is an upper bound on latency, which an operation can cross before it completes. */
    private boolean isLatencyLimit() {
        return measure.unit() == Unit.MILLIS
                && !measure.figure().equals("latencyDeviationMillis")
                && (relation == Relation.BELOW || relation == Relation.AT_MOST);
    }

    private OptionalDouble latencyWithWaiting(LoadWindow window) {
        LatencyPercentile percentile = measure.percentile();
        return percentile == null
                ? valueWith(window.operations(), 0, window.latencyWithWaiting())
                : window.withWaiting().millis(percentile);
    }

    private OptionalDouble valueWith(OperationWindow operations, long moreFailed, LatencySummary latency) {
        return new OperationWindow(
                        operations.startNanos(),
                        operations.endNanos(),
                        operations.invoked(),
                        operations.failed() + moreFailed,
                        operations.abandoned(),
                        operations.pending(),
                        latency)
                .value(measure.figure());
    }
}
