package dev.lockstep.metric;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.Suggestions;
import dev.lockstep.measure.cluster.NodeFailureMeasure;
import dev.lockstep.measure.latency.LatencyPercentile;
import dev.lockstep.measure.recording.CostListener;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.protocol.HealTimer;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.protocol.Metric;
import dev.lockstep.protocol.Milestones;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.protocol.SpreadMetrics;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.real.ProcessMetric;
import dev.lockstep.scenario.real.ResourceValues;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The metrics that a run can report: those common to all protocols, followed by those of {@link Protocol#metrics}.
 * Every option, file and method that names a metric resolves it here. Instances are immutable.
 *
 * <pre>{@code
 * OptionalDouble p99 = MetricRegistry.of(scenario).value(result, "latency.p99");
 * }</pre>
 */
public final class MetricRegistry {

    private static final MetricRegistry COMMON =
            new MetricRegistry(new LinkedHashMap<>(), true).with(CommonMetrics.OF_RUN);

    private static final int MAX_SUGGESTIONS = 4;
    private static final int MAX_LISTED = 12;

    private final Map<String, Metric> byName;

    /** False if a name such as {@code p99} may be that of a user's metric that this registry lacks. */
    private final boolean readsPercentiles;

    private MetricRegistry(Map<String, Metric> byName, boolean readsPercentiles) {
        this.byName = byName;
        this.readsPercentiles = readsPercentiles;
    }

    /** Returns the registry of the metrics common to all protocols. */
    public static MetricRegistry common() {
        return COMMON;
    }

    /**
     * Returns the registry for the runs of a scenario.
     *
     * @throws InvalidInputException if its protocol registers a name or alias twice
     */
    public static MetricRegistry of(Scenario scenario) {
        Deployment<?> deployment = scenario.deployment();
        Set<String> names = scenario.measureNames();
        List<Metric> registered = registered(deployment.protocol());
        return COMMON.with(registered.stream()
                        .map(metric -> scenario.groups() > 1 ? grouped(metric) : metric)
                        .toList())
                .with(scenario.clients() == 0 ? List.of() : ofPhases(deployment))
                .with(names.contains(NodeFailureMeasure.NAME) ? List.of(CommonMetrics.NODE_FAILURES) : List.of())
                .with(scenario.churn() == null ? List.of() : CommonMetrics.OF_CHURN)
                // what a protocol reports is its own, even under the name of a percentile
                .withUnknown(names, MetricRegistry::unregistered)
                .with(names.stream()
                        .filter(name -> YieldingMetrics.isYielded(name)
                                && !spellings(registered).contains(name))
                        .map(MetricRegistry::unregistered)
                        .toList())
                .withAdded(scenario);
    }

    /** Returns whether a metric has this name or alias, and does not yield it to one of the user's. */
    boolean reserves(String name) {
        return find(name).filter(known -> !YieldingMetrics.yields(known)).isPresent();
    }

    /** Adds the selected metrics, except those whose events the protocol does not have. */
    private MetricRegistry withAdded(Scenario scenario) {
        MetricRegistry all = this;
        for (Metric metric : MetricSelection.of(scenario).added()) {
            if (isListedBy(scenario.deployment().protocol(), metric)) {
                continue;
            }
            for (String name : spellings(List.of(metric))) {
                if (all.reserves(name) || ResourceMetrics.isResource(name)) {
                    throw MetricSelection.taken(name);
                }
            }
            if (MetricSelection.whyAbsent(metric, scenario).isEmpty()) {
                all = all.with(List.of(metric));
            } else {
                Map<String, Metric> rest = new LinkedHashMap<>(all.byName);
                yieldTo(metric, rest);
                boolean hasPercentileName = spellings(List.of(metric)).stream().anyMatch(PercentileNames::isBare);
                all = new MetricRegistry(rest, all.readsPercentiles && !hasPercentileName);
            }
        }
        return all;
    }

    /** Returns a copy for runs that may report further metrics, which does not take {@code p99} for the latency's. */
    @Internal
    public MetricRegistry withoutBarePercentiles() {
        return new MetricRegistry(byName, false);
    }

    /** If a protocol creates its signals again in each call, only their descriptions can be compared. */
    private static boolean isListedBy(Protocol<?> protocol, Metric metric) {
        return protocol.metrics().stream()
                .filter(metric::equals)
                .anyMatch(own -> MetricSelection.isSame(own, metric)
                        || protocol.metrics().stream().noneMatch(again -> MetricSelection.isSame(own, again)));
    }

    /** Returns the scenario with a selection of metrics, of which its runs must be able to record the added ones. */
    @Internal
    public static Scenario measuring(Scenario scenario, MetricSelection selection) {
        Scenario measured = selection.applyTo(scenario);
        if (!selection.added().isEmpty()) {
            of(measured).requireComputed(selection.added(), measured);
        }
        return measured;
    }

    /** Returns the names, without aliases, of the metrics that a scenario selects. Its protocol may lack some of them. */
    @Internal
    public static List<String> selectedIn(Scenario scenario) {
        MetricRegistry known = of(scenario);
        return MetricSelection.of(scenario).names().stream()
                .map(name -> known.findWritten(name).map(Metric::name).orElse(name))
                .distinct()
                .toList();
    }

    /** Rejects a metric that this registry lacks, and explains why for one of its scenarios. */
    @Internal
    public void requireComputed(List<Metric> metrics, Scenario example) {
        for (Metric metric : metrics) {
            if (find(metric.name()).isEmpty()) {
                throw new InvalidInputException("metric=" + metric + " is unknown to these runs: "
                        + MetricSelection.whyAbsent(metric, example)
                                .orElse("protocol " + example.protocol()
                                        + " does not report it. Define a metric of your own with Signal"));
            }
        }
    }

    /** Returns the registry for the runs of a scenario on real threads or processes, which also measure resources. */
    public static MetricRegistry ofReal(Scenario scenario) {
        if (MetricSelection.of(scenario).added().stream().anyMatch(NodeColumns::isCost)) {
            throw new InvalidInputException(CostListener.ONLY_SIMULATED);
        }
        boolean hasProcesses = scenario.deployment().capabilities().hasProcesses();
        return of(scenario)
                .with(ResourceMetrics.REGISTERED)
                .with(ProcessMetric.registered(hasProcesses ? scenario.cluster().size() : 0));
    }

    /**
     * Returns the registry for a protocol's default scenario. If the protocol rejects that scenario, only the common
     * and explicitly registered metrics are included.
     */
    public static MetricRegistry of(Protocol<?> protocol) {
        MetricRegistry registered = COMMON.with(registered(protocol));
        try {
            return registered.and(
                    of(ScenarioTree.parse("protocol: " + protocol.name()).bind()));
        } catch (InvalidInputException needsSettings) {
            return registered;
        }
    }

    /**
     * Returns the registry for a stored scenario, or the common registry if the scenario cannot be read, for example
     * because its protocol is not loaded.
     */
    @Internal
    public static MetricRegistry ofStored(JsonNode scenario) {
        try {
            return of(ScenarioTree.ofStored(scenario).bind());
        } catch (InvalidInputException notLoaded) {
            return COMMON;
        }
    }

    /**
     * Returns the common metrics plus the named ones, as described by the protocols on the class path. For callers that
     * have only metric names.
     */
    @Internal
    public static MetricRegistry ofNames(Collection<String> names) {
        List<Metric> described = Protocols.all().stream()
                .map(protocol -> protocol.metrics().stream()
                        .filter(metric -> names.contains(metric.name()))
                        .toList())
                // Protocols may share a metric name, so prefer the protocol with the most matches.
                .sorted(Comparator.comparingInt(matches -> -matches.size()))
                .flatMap(List::stream)
                .toList();
        return COMMON.with(described).withReported(names);
    }

    /** Returns the descriptor of a metric, given only its name. */
    @Internal
    public static Metric describe(String name) {
        return COMMON.find(name).orElseGet(() -> ofNames(List.of(name)).require(name));
    }

    private static List<Metric> registered(Protocol<?> protocol) {
        List<Metric> listed = protocol.metrics();
        List<Metric> metrics =
                listed.stream().filter(metric -> !isDisplaced(metric, listed)).toList();
        Set<String> seen = new TreeSet<>();
        for (String name : spellings(metrics)) {
            if (!seen.add(name)) {
                throw new InvalidInputException(
                        "protocol=" + protocol.name() + " must register the metric name " + name + " only once");
            }
        }
        return metrics;
    }

    /**
     * Increments the revision of a metric that is not averaged across groups. Unregistered metrics are averaged, so any
     * other aggregation is a new definition.
     */
    private static Metric grouped(Metric metric) {
        return metric.aggregation() == Metric.Aggregation.MEAN || metric.recipe() != null
                ? metric
                : metric.revised(metric.revision() + 1);
    }

    private static <O extends Record> List<Metric> ofPhases(Deployment<O> deployment) {
        Milestones milestones = deployment.protocol().milestones(deployment.options(), deployment.cluster());
        return milestones == null
                ? List.of()
                : milestones.phases().stream()
                        .flatMap(phase -> CommonMetrics.ofPhase(phase).stream())
                        .toList();
    }

    /** Returns a copy with additional metrics. A metric whose name is already {@linkplain #reserves reserved} is ignored. */
    @Internal
    public MetricRegistry with(Collection<Metric> metrics) {
        Map<String, Metric> all = new LinkedHashMap<>(byName);
        metrics.forEach(metric -> add(metric, all));
        return new MetricRegistry(all, readsPercentiles);
    }

    /** Adds a metric, or returns the one of the same rank that already has its name. */
    private static @Nullable Metric add(Metric metric, Map<String, Metric> all) {
        yieldTo(metric, all);
        return isDisplaced(metric, all.values()) ? null : all.putIfAbsent(metric.name(), metric);
    }

    private static void yieldTo(Metric metric, Map<String, Metric> all) {
        yieldTo(metric, metric.name(), all);
        for (String alias : metric.aliases()) {
            yieldTo(metric, alias, all);
        }
    }

    private static void yieldTo(Metric metric, String name, Map<String, Metric> all) {
        Metric known = all.get(name);
        if (known != null && YieldingMetrics.yields(known) && YieldingMetrics.takes(metric, name)) {
            all.remove(name);
        }
    }

    private static boolean isDisplaced(Metric metric, Collection<Metric> others) {
        return YieldingMetrics.yields(metric)
                && others.stream().anyMatch(other -> YieldingMetrics.takes(other, metric.name()));
    }

    /** Returns a copy that includes the names that runs have reported. Unregistered names get an unknown direction. */
    @Internal
    public MetricRegistry withReported(Collection<String> names) {
        return withUnknown(
                names,
                name -> LatencyPercentile.named(name)
                        .map(LatencyPercentile::metric)
                        .filter(percentile -> percentile.name().equals(name))
                        .orElseGet(() -> unregistered(name)));
    }

    private MetricRegistry withUnknown(Collection<String> names, Function<String, Metric> description) {
        return with(names.stream()
                .filter(name -> !byName.containsKey(name))
                .map(name -> ResourceMetrics.find(name)
                        .or(() -> ProtocolCost.named(name))
                        .orElseGet(() -> description.apply(name)))
                .toList());
    }

    /** Returns a copy with the {@link LatencyPercentile} of this name, if the name is one and is not that of another metric. */
    @Internal
    public MetricRegistry withPercentile(String name) {
        return PercentileNames.parse(name)
                .filter(percentile ->
                        findWritten(name).isEmpty() && find(percentile.alias()).isEmpty())
                .map(percentile -> with(List.of(percentile.metric())))
                .orElse(this);
    }

    /**
     * Infers the unit of an unregistered metric from its name. Thresholds such as {@code outageSeconds<1s} rely on
     * this.
     */
    private static Metric unregistered(String name) {
        if (name.startsWith(ExternalSystem.LOG_EVENTS)) {
            return Metric.count(name, "Log lines that match this pattern of options.log.events.")
                    .neutral();
        }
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

    /** Returns the union of two registries. If they disagree on the direction of a metric, it becomes unknown. */
    @Internal
    public MetricRegistry and(MetricRegistry other) {
        Map<String, Metric> all = new LinkedHashMap<>(byName);
        for (Metric metric : other.all()) {
            Metric first = add(metric, all);
            if (first != null && first.direction() != metric.direction()) {
                all.put(
                        first.name(),
                        Metric.of(first.name(), first.unit(), first.definition())
                                .alsoNamed(first.aliases().toArray(String[]::new)));
            }
        }
        return new MetricRegistry(all, readsPercentiles && other.readsPercentiles);
    }

    /** Returns all metrics, with the common ones first. */
    public List<Metric> all() {
        return List.copyOf(byName.values());
    }

    /** Returns the nonzero {@link Metric#revision} of each metric, by name. */
    @Internal
    public SortedMap<String, Integer> revisions() {
        SortedMap<String, Integer> revisions = new TreeMap<>();
        all().stream()
                .filter(metric -> metric.revision() > 0)
                .forEach(metric -> revisions.put(metric.name(), metric.revision()));
        return revisions;
    }

    /** Returns the nonzero revisions that apply to every run of a protocol. One phase stands for all. */
    @Internal
    public static Map<String, Integer> revisionsOf(Protocol<?> protocol) {
        return COMMON.with(protocol.metrics())
                .with(CommonMetrics.ofPhase("any"))
                .revisions();
    }

    /** Looks up a metric in a result of {@link #revisionsOf}. */
    @Internal
    public static int revisionIn(Map<String, Integer> revisions, String name) {
        return revisions.getOrDefault(
                name, revisions.getOrDefault(name.replaceFirst("^phase.+(MeanMillis|Share)$", "phaseAny$1"), 0));
    }

    /** Returns the metrics that are not common to all protocols. */
    public List<Metric> specific() {
        return all().stream()
                .filter(metric ->
                        !COMMON.byName.containsKey(metric.name()) || YieldingMetrics.takes(metric, metric.name()))
                .toList();
    }

    /** Returns the names of the {@linkplain Metric#asHeadline headline metrics}, with the common ones first. */
    @Internal
    public List<String> headlines() {
        return all().stream().filter(Metric::isHeadline).map(Metric::name).toList();
    }

    /** Returns whether the protocol spreads items in the background, which the latency of its clients does not show. */
    @Internal
    public boolean spreadsItems() {
        return byName.containsKey(SpreadMetrics.DELIVERY_P50.name())
                || byName.containsKey(SpreadMetrics.TRAFFIC.name());
    }

    /** Returns whether a request only hands an item to one node, which then spreads it. */
    @Internal
    public boolean onlyAcceptsItems() {
        return spreadsItems() && !byName.containsKey(SpreadMetrics.LOST_WRITES.name());
    }

    /** Returns the metrics that tables lead with: the {@link #headlines}, unless the protocol {@link #spreadsItems}. */
    @Internal
    public List<String> leading() {
        if (!spreadsItems()) {
            return headlines();
        }
        Stream<Metric> ofStore = onlyAcceptsItems()
                ? Stream.of()
                : Stream.concat(
                        Stream.of(Metrics.STALE_READS, HealTimer.METRIC),
                        COMMON.all().stream().filter(Metric::isHeadline));
        return Stream.concat(specific().stream().filter(Metric::isHeadline), ofStore)
                .map(Metric::name)
                .toList();
    }

    /** Returns whether a metric describes the final state, which under a continuing load includes the work in flight. */
    @Internal
    public static boolean isOfFinalState(String name) {
        return name.endsWith("AtEnd");
    }

    /** Returns the {@linkplain Metric#asReach reach metrics}. */
    @Internal
    public List<Metric> reach() {
        return all().stream().filter(Metric::isReach).toList();
    }

    /** Returns the names, followed by those of the reach metrics that are among {@code found}. */
    @Internal
    public List<String> withReach(List<String> names, Collection<String> found) {
        return Stream.concat(names.stream(), reach().stream().map(Metric::name).filter(found::contains))
                .distinct()
                .toList();
    }

    /** Returns the names of all metrics. */
    public List<String> names() {
        return List.copyOf(byName.keySet());
    }

    /** Returns every name and alias that {@link #find} accepts. */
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

    /** Looks up a metric by name, or else by alias. */
    public Optional<Metric> find(String name) {
        return Optional.ofNullable(byName.get(name))
                .or(() -> byName.values().stream()
                        .filter(metric -> metric.aliases().contains(name))
                        .findFirst());
    }

    /**
     * Like {@link #find}, but also reads a bare percentile such as {@code p99} as that of the latency. Use it only for what a user
     * wrote: a name from a result may be that of a metric that this registry lacks.
     */
    @Internal
    public Optional<Metric> findWritten(String name) {
        if (!PercentileNames.isBare(name)) {
            return find(name).or(() -> find(PercentileNames.shortest(name)));
        }
        return find(name).or(() -> readsPercentiles ? findWritten("latency." + name) : Optional.empty());
    }

    /**
     * Returns the metric with the given name or alias. A percentile such as {@code p99} means {@code latency.p99}, unless a
     * metric has that name.
     *
     * @throws InvalidInputException if there is none; the message suggests similar names
     */
    public Metric require(String name) {
        return require("the metric", name);
    }

    /**
     * Like {@link #require(String)}, with a custom error prefix.
     *
     * @param source the text that precedes the name in the error message, such as {@code --measure}
     */
    @Internal
    public Metric require(String source, String name) {
        return findWritten(name).orElseThrow(() -> new InvalidInputException(source + " " + unknown(name)));
    }

    /** Returns the error message for an unknown name, with suggestions. */
    @Internal
    public String unknown(String name) {
        String namespace = name.substring(0, name.indexOf('.') + 1);
        if (ResourceMetrics.isResource(name)
                && byName.keySet().stream().noneMatch(known -> known.startsWith(namespace))) {
            return ResourceMetrics.measuredElsewhere(name);
        }
        if (MetricConstants.onRequest(name).isPresent()) {
            return name + " is measured only on request: add --measure " + name + ", or pass it to measure in Java";
        }
        String reason = PercentileNames.whyUnknown(name, spellings())
                .map(why -> "; " + why)
                .orElseGet(() -> hint(name));
        return name + " is unknown" + reason + " ('lockstep list metrics' shows all)";
    }

    private String hint(String name) {
        String family = (PercentileNames.isBare(name) ? "latency" : name) + ".";
        List<String> members = spellings().stream()
                .filter(known -> known.startsWith(family))
                .limit(MAX_LISTED)
                .toList();
        if (!members.isEmpty()) {
            return "; choose one of " + String.join(", ", members);
        }
        // on real threads, cpu means what was measured, and not the modeled cpuMaxShare
        List<String> measured = byName.keySet().stream()
                .filter(known -> known.startsWith(ResourceValues.PREFIX + "per_replica_"))
                .filter(known -> isPart(name.toLowerCase(Locale.ROOT), known.replace('_', ' ')))
                .limit(MAX_SUGGESTIONS)
                .toList();
        List<String> similar = measured.isEmpty() ? similar(name) : measured;
        return similar.isEmpty()
                ? "; the nearest names are "
                        + String.join(", ", Suggestions.nearest(name, spellings(), MAX_SUGGESTIONS))
                : ", did you mean " + String.join(" or ", similar) + "?";
    }

    private List<String> similar(String name) {
        Optional<String> closest = Suggestions.closest(name, spellings());
        // client.latency.p50 is fewer edits from write.latency.p50 than from latency.p50, which it spells out
        List<String> parts =
                spellings().stream().filter(known -> isPart(known, name)).toList();
        if (!parts.isEmpty()
                && closest.filter(known -> Suggestions.isMisspelling(name, known))
                        .isEmpty()) {
            return parts.stream()
                    .filter(part -> parts.stream().noneMatch(longer -> isPart(part, longer)))
                    .toList();
        }
        String fragment = name.toLowerCase(Locale.ROOT);
        List<String> containing = spellings().stream()
                .filter(known ->
                        !fragment.isEmpty() && known.toLowerCase(Locale.ROOT).contains(fragment))
                .toList();
        return Stream.concat(closest.stream(), Suggestions.nearest(name, containing, MAX_SUGGESTIONS).stream())
                .distinct()
                .toList();
    }

    /** Returns whether a longer text has a name between punctuation. */
    private static boolean isPart(String name, String text) {
        return !name.equals(text)
                && Pattern.compile("\\b" + Pattern.quote(name) + "\\b")
                        .matcher(text)
                        .find();
    }

    /**
     * Resolves aliases to canonical names and removes duplicates.
     *
     * @throws InvalidInputException if a name is unknown; the message suggests similar names
     */
    public List<String> resolve(Collection<String> names) {
        return names.stream().map(name -> require(name).name()).distinct().toList();
    }

    /**
     * Returns the value of a metric in a run. The result is empty, rather than zero, if the metric was not measured. It
     * is infinite if the run shows only a {@link Metrics#lowerBound}.
     *
     * @throws InvalidInputException if the metric is neither registered nor reported by the run; the message suggests
     *     similar names
     */
    public OptionalDouble value(RunResult result, String name) {
        Map<String, Number> values = MetricValues.of(result);
        Metric metric = withReported(values.keySet()).withPercentile(name).require(name);
        Number value = MetricValues.of(result, metric);
        return value == null ? OptionalDouble.empty() : OptionalDouble.of(LowerBound.highest(value));
    }
}
