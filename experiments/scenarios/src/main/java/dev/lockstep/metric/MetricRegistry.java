package dev.lockstep.metric;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.Suggestions;
import dev.lockstep.measure.NodeFailureMeasure;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.protocol.Milestones;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The metrics that runs can have: those common to all protocols, followed by those of {@link Protocol#metrics}. Every option,
 * file and method that names a metric resolves it here. Instances are immutable.
 *
 * <pre>{@code
 * OptionalDouble p99 = MetricRegistry.of(scenario).value(result, "latency.p99");
 * }</pre>
 */
public final class MetricRegistry {

    private static final MetricRegistry COMMON = new MetricRegistry(new LinkedHashMap<>()).with(CommonMetrics.OF_RUN);

    private static final int MOST_SUGGESTED = 4;

    private final Map<String, Metric> byName;

    private MetricRegistry(Map<String, Metric> byName) {
        this.byName = byName;
    }

    /** The metrics that every protocol has. */
    public static MetricRegistry common() {
        return COMMON;
    }

    /**
     * The metrics of a scenario's runs.
     *
     * @throws InvalidInputException if its protocol registers a name or alias twice
     */
    public static MetricRegistry of(Scenario scenario) {
        Deployment<?> deployment = scenario.deployment();
        Set<String> names = scenario.measureNames();
        return COMMON.with(registered(deployment.protocol()).stream()
                        .map(metric -> scenario.groups() > 1 ? grouped(metric) : metric)
                        .toList())
                .with(scenario.clients() == 0 ? List.of() : ofPhases(deployment))
                .with(names.contains(NodeFailureMeasure.NAME) ? List.of(CommonMetrics.NODE_FAILURES) : List.of())
                .withReported(names);
    }

    /** The metrics of a protocol in its default scenario, or only the registered ones if it rejects that scenario. */
    public static MetricRegistry of(Protocol<?> protocol) {
        MetricRegistry registered = COMMON.with(registered(protocol));
        try {
            return registered.and(
                    of(ScenarioTree.parse("protocol: " + protocol.name()).bind()));
        } catch (InvalidInputException needsSettings) {
            return registered;
        }
    }

    /** The metrics of a stored scenario, or only the common ones if it cannot be read, as when its protocol is not loaded. */
    @Internal
    public static MetricRegistry ofStored(JsonNode scenario) {
        try {
            return of(ScenarioTree.ofStored(scenario).bind());
        } catch (InvalidInputException notLoaded) {
            return COMMON;
        }
    }

    /** The common metrics and these, as the protocols on the class path describe them: for callers that have only names. */
    @Internal
    public static MetricRegistry ofNames(Collection<String> names) {
        List<Metric> described = Protocols.all().stream()
                .map(protocol -> protocol.metrics().stream()
                        .filter(metric -> names.contains(metric.name()))
                        .toList())
                // protocols may share a name: the one with the most matches is the caller's
                .sorted(Comparator.comparingInt(matches -> -matches.size()))
                .flatMap(List::stream)
                .toList();
        return COMMON.with(described).withReported(names);
    }

    /** Describes a metric of which only the name is known. */
    @Internal
    public static Metric describe(String name) {
        return COMMON.find(name).orElseGet(() -> ofNames(List.of(name)).require(name));
    }

    private static List<Metric> registered(Protocol<?> protocol) {
        List<Metric> metrics = protocol.metrics();
        Set<String> seen = new TreeSet<>();
        for (String name : spellings(metrics)) {
            if (!seen.add(name)) {
                throw new InvalidInputException(
                        "protocol=" + protocol.name() + " must register the metric name " + name + " only once");
            }
        }
        return metrics;
    }

    /** An unregistered metric is averaged over the groups, so any other aggregation is a new definition. */
    private static Metric grouped(Metric metric) {
        return metric.aggregation() == Metric.Aggregation.MEAN ? metric : metric.revised(metric.revision() + 1);
    }

    private static <O extends Record> List<Metric> ofPhases(Deployment<O> deployment) {
        Milestones milestones = deployment.protocol().milestones(deployment.options(), deployment.cluster());
        return milestones == null
                ? List.of()
                : milestones.phases().stream()
                        .flatMap(phase -> CommonMetrics.ofPhase(phase).stream())
                        .toList();
    }

    /** This registry and further metrics. One whose name is taken is ignored. */
    @Internal
    public MetricRegistry with(Collection<Metric> metrics) {
        Map<String, Metric> all = new LinkedHashMap<>(byName);
        metrics.forEach(metric -> all.putIfAbsent(metric.name(), metric));
        return new MetricRegistry(all);
    }

    /** This registry and names that runs have reported. Those that it does not have get an unknown direction. */
    @Internal
    public MetricRegistry withReported(Collection<String> names) {
        return with(names.stream()
                .filter(name -> !byName.containsKey(name))
                .map(MetricRegistry::unregistered)
                .toList());
    }

    /** Protocols that register nothing state the unit in the name, and thresholds such as {@code outageSeconds<1s} rely on it. */
    private static Metric unregistered(String name) {
        Metric.Unit unit = Metric.Unit.NUMBER;
        if (name.contains("Millis")) {
            unit = Metric.Unit.MILLIS;
        } else if (name.endsWith("Share")) {
            unit = Metric.Unit.FRACTION;
        } else if (name.contains("Seconds")) {
            unit = Metric.Unit.SECONDS;
        }
        return Metric.of(name, unit, "Reported, but not registered.");
    }

    /** The metrics of both registries. Where they disagree about a direction, it is unknown. */
    @Internal
    public MetricRegistry and(MetricRegistry other) {
        Map<String, Metric> all = new LinkedHashMap<>(byName);
        for (Metric metric : other.all()) {
            Metric first = all.putIfAbsent(metric.name(), metric);
            if (first != null && first.direction() != metric.direction()) {
                all.put(
                        first.name(),
                        Metric.of(first.name(), first.unit(), first.definition())
                                .alsoNamed(first.aliases().toArray(String[]::new)));
            }
        }
        return new MetricRegistry(all);
    }

    /** All metrics, the common ones first. */
    public List<Metric> all() {
        return List.copyOf(byName.values());
    }

    /** The metrics that not every protocol has. */
    public List<Metric> specific() {
        return all().subList(COMMON.byName.size(), byName.size());
    }

    /** The names of all metrics. */
    public List<String> names() {
        return List.copyOf(byName.keySet());
    }

    /** Every alias and name that {@link #find} accepts. */
    @Internal
    public List<String> spellings() {
        return spellings(all()).stream().distinct().toList();
    }

    private static List<String> spellings(List<Metric> metrics) {
        return Stream.concat(
                        metrics.stream().flatMap(metric -> metric.aliases().stream()),
                        metrics.stream().map(Metric::name))
                .toList();
    }

    /** The metric with this name or, failing that, this alias. */
    public Optional<Metric> find(String name) {
        return Optional.ofNullable(byName.get(name))
                .or(() -> byName.values().stream()
                        .filter(metric -> metric.aliases().contains(name))
                        .findFirst());
    }

    /**
     * The metric with this name or alias.
     *
     * @throws InvalidInputException with the closest names, if there is none
     */
    public Metric require(String name) {
        return require("the metric", name);
    }

    /**
     * Like {@link #require(String)}.
     *
     * @param source what precedes the name in the error message, such as {@code --measure}
     */
    @Internal
    public Metric require(String source, String name) {
        return find(name).orElseThrow(() -> new InvalidInputException(source + " " + unknown(name)));
    }

    /** The error text for a name that {@link #find} does not accept, with suggestions. */
    @Internal
    public String unknown(String name) {
        String fragment = name.toLowerCase(Locale.ROOT);
        List<String> containing = spellings().stream()
                .filter(known ->
                        !fragment.isEmpty() && known.toLowerCase(Locale.ROOT).contains(fragment))
                .limit(MOST_SUGGESTED)
                .toList();
        List<String> similar = Stream.concat(Suggestions.closest(name, spellings()).stream(), containing.stream())
                .distinct()
                .toList();
        return similar.isEmpty()
                ? Suggestions.unknown(name, spellings())
                : name + " is unknown, did you mean " + String.join(" or ", similar)
                        + "? ('lockstep list metrics' shows all)";
    }

    /**
     * Replaces aliases by names, and removes duplicates.
     *
     * @throws InvalidInputException with the closest names, if one is unknown
     */
    public List<String> resolve(Collection<String> names) {
        return names.stream().map(name -> require(name).name()).distinct().toList();
    }

    /**
     * The value of a metric in a run; empty if it was not measured, which is not the value zero.
     *
     * @throws InvalidInputException with the closest names, if the metric is neither registered nor reported by the run
     */
    public OptionalDouble value(RunResult result, String name) {
        Map<String, Number> values = MetricValues.of(result);
        Number value = values.get(withReported(values.keySet()).require(name).name());
        return value == null ? OptionalDouble.empty() : OptionalDouble.of(value.doubleValue());
    }
}
