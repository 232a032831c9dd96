package dev.lockstep.scenario;

import com.google.common.collect.ImmutableMap;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.measure.latency.LatencyPercentile;
import dev.lockstep.memory.MemoryMetrics;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.syntax.ProtocolTypes;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The metrics that a user has asked to measure. A scenario carries them to its runs and to the scenarios that are derived from it, but
 * they affect neither its equality nor its files.
 *
 * @param names the metrics to show, in order
 * @param added those that a run records only on request
 * @param constants the field from which an added metric was loaded, or the alias of a percentile, by the metric's name
 */
@Internal
public record MetricSelection(List<String> names, List<Metric> added, Map<String, String> constants) {

    public static final MetricSelection NONE = new MetricSelection(List.of(), List.of(), Map.of());

    public MetricSelection {
        names = List.copyOf(names);
        added = List.copyOf(added);
        constants = ImmutableMap.copyOf(constants);
    }

    public static MetricSelection of(Scenario scenario) {
        return scenario.unset().attached(MetricSelection.class).orElse(NONE);
    }

    /** Returns the scenario with this selection instead of its own, unless this one is empty. */
    public Scenario applyTo(Scenario scenario) {
        return names.isEmpty() && added.isEmpty() ? scenario : scenario.attaching(this);
    }

    /** Selects a registered metric. */
    public MetricSelection with(String name) {
        return new MetricSelection(
                Stream.concat(names.stream(), Stream.of(name)).distinct().toList(), added, constants);
    }

    public MetricSelection with(Metric metric) {
        return with(metric, null);
    }

    /**
     * Selects a metric, which other processes can load if it has a constant.
     *
     * @throws InvalidInputException if another added metric has its name
     */
    public MetricSelection with(Metric metric, @Nullable String constant) {
        Optional<String> source = LatencyPercentile.of(metric).map(LatencyPercentile::alias);
        if ((metric.recipe() == null && source.isEmpty()) || added.stream().anyMatch(other -> isSame(metric, other))) {
            return with(metric.name());
        } else if (adds(metric.name())) {
            throw taken(metric.name());
        }
        Map<String, String> fields = new TreeMap<>(constants);
        source.or(() -> Optional.ofNullable(constant)).ifPresent(field -> fields.put(metric.name(), field));
        return new MetricSelection(
                        names, Stream.concat(added.stream(), Stream.of(metric)).toList(), fields)
                .with(metric.name());
    }

    /**
     * Returns a selection whose runs also record the added metrics of another. It shows the same metrics.
     *
     * @throws InvalidInputException if two added metrics have one name
     */
    public MetricSelection recording(MetricSelection other) {
        MetricSelection all = this;
        for (Metric metric : other.added) {
            all = all.with(metric, other.constants.get(metric.name()));
        }
        return new MetricSelection(names, all.added, all.constants);
    }

    /** Selects the metrics that a gate needs, among those that a run may otherwise only sample. */
    public MetricSelection withSampledAmong(Predicate<String> isNeeded) {
        Stream<String> needed = MemoryMetrics.OF_INSPECTIONS.stream().filter(isNeeded);
        return new MetricSelection(
                Stream.concat(names.stream(), needed).distinct().toList(), added, constants);
    }

    /** Returns whether a run must skip no inspection of its memory limits. */
    public boolean needsEveryInspection() {
        return names.stream().anyMatch(MemoryMetrics.OF_INSPECTIONS::contains);
    }

    /** Returns whether a run measures more with this selection than without it. */
    public boolean extendsRuns() {
        return !added.isEmpty() || needsEveryInspection();
    }

    /** Returns the percentiles among the added metrics. */
    public List<LatencyPercentile> percentiles() {
        return added.stream()
                .flatMap(metric -> LatencyPercentile.of(metric).stream())
                .toList();
    }

    public boolean adds(String name) {
        return added.stream().anyMatch(metric -> metric.name().equals(name));
    }

    /** Returns whether two metrics have the same description and the same functions. */
    public static boolean isSame(Metric one, Metric other) {
        return one.equals(other) && Objects.equals(one.recipe(), other.recipe());
    }

    /** Explains why the runs of a scenario have no value of a signal, whose sum would otherwise read 0. */
    public static Optional<String> whyAbsent(Metric metric, Scenario scenario) {
        return Optional.ofNullable(metric.recipe())
                .filter(recipe -> !ProtocolTypes.mayEmit(scenario.protocol(), recipe.type()))
                .map(recipe -> "protocol " + scenario.protocol() + " never emits "
                        + recipe.type().getName().replace('$', '.')
                        + ". Each protocol, and each copy of one, has its own event classes");
    }

    public static InvalidInputException taken(String name) {
        return new InvalidInputException("metric=" + name + " must have a name that no other metric has");
    }
}
