package dev.lockstep.threshold;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.measure.latency.LatencyPercentile;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.RunResult;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/**
 * A reference to a metric in a threshold or an objective.
 *
 * @param name the name or alias that the user wrote
 * @param figure the canonical name in the {@link MetricRegistry}
 * @param unit the unit of the metric
 * @param percentile internal: the percentile that the metric is, if a run computes it only on request
 */
public record ThresholdMeasure(
        String name,
        String figure,
        Unit unit,
        @Internal @Nullable LatencyPercentile percentile) {

    @Internal
    public ThresholdMeasure {}

    /**
     * Resolves a metric name or alias.
     *
     * @param option the option and its value, for error messages
     * @throws InvalidInputException if the metric is unknown
     */
    @Internal
    public static ThresholdMeasure of(String option, String name, MetricRegistry metrics) {
        Metric metric = metrics.require(option + ": the metric", name);
        return new ThresholdMeasure(
                name,
                metric.name(),
                Unit.of(metric),
                LatencyPercentile.of(metric).orElse(null));
    }

    /** Returns whether the canonical name was used, which implies the unit. */
    boolean isCanonicalName() {
        return name.equals(figure);
    }

    /** Returns the value of the metric in a run, or empty if the run lacks it. */
    public OptionalDouble value(RunResult result) {
        return value(result, Map.of());
    }

    /**
     * Returns the value of the metric in a run, or empty if the run lacks it.
     *
     * @param extraMetrics metrics of the run that are not part of its result
     */
    OptionalDouble value(RunResult result, Map<String, Double> extraMetrics) {
        return find(result, extraMetrics).stream()
                .mapToDouble(Number::doubleValue)
                .findAny();
    }

    /** Like {@link #value(RunResult, Map)}, but the value may be a {@link LowerBound}. */
    @Internal
    public Optional<Number> find(RunResult result, Map<String, Double> extraMetrics) {
        if (percentile != null) {
            return Optional.ofNullable(MetricValues.of(result, percentile));
        }
        Optional<Metric> common = MetricRegistry.common().find(figure);
        Map<String, Number> values = MetricValues.of(result);
        values.putAll(extraMetrics);
        Number value = values.get(
                values.containsKey(figure) ? figure : common.map(Metric::name).orElse(figure));
        // A caller of the constructor can request a count as a fraction of the invoked operations.
        boolean isCount =
                common.filter(metric -> metric.unit() == Metric.Unit.COUNT).isPresent();
        if (value == null || unit != Unit.SHARE || isCanonicalName() || !isCount) {
            return Optional.ofNullable(value);
        }
        long invoked = result.operations().invoked();
        return invoked == 0 ? Optional.empty() : Optional.of(value.doubleValue() / invoked);
    }

    /** Returns whether the value of the metric in a run is only a lower bound. */
    boolean isLowerBound(RunResult result) {
        return (percentile != null || !result.lowerBounds().isEmpty())
                && find(result, Map.of()).orElse(0) instanceof LowerBound;
    }

    /**
     * Parses a value in the syntax of a bound, with or without a unit.
     *
     * @param option the option and its value, for error messages
     * @throws InvalidInputException if the value is malformed
     */
    @Internal
    public double read(String option, String value) {
        return unit.parse(option, value, isCanonicalName(), false);
    }

    /** Formats a value with its unit. */
    public String text(double value) {
        return unit.text(value);
    }
}
