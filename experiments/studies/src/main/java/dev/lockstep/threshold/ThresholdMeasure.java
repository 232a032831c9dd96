package dev.lockstep.threshold;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.measure.OperationCounts;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.RunResult;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * A metric as a threshold or a goal names it.
 *
 * @param name the name or alias that was given
 * @param figure the name in the {@link MetricRegistry}
 * @param unit what it is counted in
 */
public record ThresholdMeasure(String name, String figure, Unit unit) {

    /**
     * Finds a measure.
     *
     * @param asker the option with its value, for messages
     * @param own the names of the protocol's own measures
     * @throws InvalidInputException if there is none of this name
     */
    public static ThresholdMeasure parse(String asker, String name, Collection<String> own) {
        return of(asker, name, MetricRegistry.ofNames(own));
    }

    /** Like {@link #parse}, among the metrics of a registry. */
    @Internal
    public static ThresholdMeasure of(String asker, String name, MetricRegistry metrics) {
        Metric metric = metrics.require(asker + ": the metric", name);
        return new ThresholdMeasure(name, metric.name(), Unit.of(metric));
    }

    /** All names, given those that protocols have of their own. */
    public static List<String> names(Collection<String> own) {
        return MetricRegistry.ofNames(own).spellings();
    }

    /** Whether the name says the unit. */
    boolean isNamed() {
        return name.equals(figure);
    }

    /** The value in a run; nothing if the run has none. */
    public OptionalDouble value(RunResult result) {
        return value(result, Map.of());
    }

    /**
     * The value in a run; nothing if the run has none.
     *
     * @param beside figures that are known of the run beside its result
     */
    OptionalDouble value(RunResult result, Map<String, Double> beside) {
        Optional<Metric> common = MetricRegistry.common().find(figure);
        Map<String, Number> values = MetricValues.of(result);
        values.putAll(beside);
        Number value = values.get(
                values.containsKey(figure) ? figure : common.map(Metric::name).orElse(figure));
        if (value == null) {
            return OptionalDouble.empty();
        }
        OperationCounts operations = result.operations();
        // the constructor can ask for a count as a share of the operations
        boolean isCount =
                common.filter(metric -> metric.unit() == Metric.Unit.COUNT).isPresent();
        if (unit != Unit.SHARE || isNamed() || !isCount) {
            return OptionalDouble.of(value.doubleValue());
        }
        return operations.invoked() == 0
                ? OptionalDouble.empty()
                : OptionalDouble.of(value.doubleValue() / operations.invoked());
    }

    /**
     * Reads a value, with or without a unit, as bounds have them.
     *
     * @param asker the option with its value, for messages
     * @throws InvalidInputException if it is none
     */
    @Internal
    public double read(String asker, String value) {
        return unit.parse(asker, value, isNamed(), false);
    }

    /** A value with its unit. */
    public String text(double value) {
        return unit.text(value);
    }
}
