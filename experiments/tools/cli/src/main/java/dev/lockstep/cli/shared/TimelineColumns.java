package dev.lockstep.cli.shared;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.MetricRecorder;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.Metrics;
import dev.lockstep.metric.Request;
import dev.lockstep.metric.ResourceMetrics;
import dev.lockstep.metric.Signal;
import dev.lockstep.metric.Split;
import dev.lockstep.metric.YieldingMetrics;
import dev.lockstep.protocol.Metric;
import dev.lockstep.protocol.SpreadMetrics;
import dev.lockstep.scenario.Scenario;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Chooses the metrics of an exported timeline, or of the table of {@code --by}. */
final class TimelineColumns {
    static final List<Metric> OF_REQUESTS = List.of(
            Metrics.OFFERED,
            Metrics.THROUGHPUT,
            Metrics.SUCCESS_RATIO,
            Metrics.FAILED,
            Metrics.LATENCY_P50,
            Metrics.LATENCY_P99,
            Metrics.LATENCY_MAX);
    static final List<Metric> OF_TRAFFIC = List.of(Metrics.MESSAGES, Metrics.BYTES);
    static final List<Metric> OF_REPLICAS =
            List.of(Metrics.CPU_UTILIZATION, Metrics.NIC_UTILIZATION, Metrics.DISK_UTILIZATION, Metrics.DISK_BYTES);

    private final Map<String, Metric> columns = new LinkedHashMap<>();
    private final Set<String> omitted = new LinkedHashSet<>();

    /**
     * Takes the metrics of requests, or of the traffic if there are no clients, then the reach, measured metrics and signals.
     *
     * @param measured the names given with {@code --measure}
     */
    TimelineColumns(List<Scenario> scenarios, List<String> measured, boolean isSimulated, Split split) {
        this(scenarios, measured, isSimulated, split, (scenario, registry) -> {
            List<Metric> first = new ArrayList<>(scenario.clients() > 0 || !isSimulated ? OF_REQUESTS : OF_TRAFFIC);
            if (split.dividesNodes() && isSimulated && scenario.clients() > 0) {
                first.addAll(OF_TRAFFIC);
            }
            registry.all().stream().filter(SpreadMetrics.REACHED::equals).forEach(first::add);
            return first;
        });
    }

    /**
     * Takes the measured metrics, or else those of requests or deliveries, and of the replicas' load.
     *
     * @throws InvalidInputException if none can be split
     */
    static TimelineColumns ofParts(List<Scenario> scenarios, List<String> measured, boolean isSimulated, Split parts) {
        boolean hasDefaults = measured.isEmpty() || !isSimulated;
        TimelineColumns chosen = new TimelineColumns(
                scenarios,
                measured,
                isSimulated,
                parts,
                (scenario, registry) -> hasDefaults ? usual(scenario, registry, isSimulated) : List.of());
        if (chosen.columns.isEmpty()) {
            throw new InvalidInputException(
                    "--by cannot split " + String.join(" or ", chosen.omitted)
                            + "; measure throughput, latency.*, delivery times, messages, bytes, utilization, the protocol's allocation or heap, or a signal");
        }
        return chosen;
    }

    private static List<Metric> usual(Scenario scenario, MetricRegistry registry, boolean isSimulated) {
        List<Metric> usual = new ArrayList<>();
        if (!registry.onlyAcceptsItems() && (scenario.clients() > 0 || !isSimulated)) {
            usual.addAll(List.of(Metrics.THROUGHPUT, Metrics.LATENCY_P50, Metrics.LATENCY_P99));
        }
        Stream.of(SpreadMetrics.DELIVERY_P50, SpreadMetrics.DELIVERY_P99)
                .forEach(metric -> registry.find(metric.name()).ifPresent(usual::add));
        if (isSimulated) {
            usual.addAll(List.of(Metrics.MESSAGES, Metrics.BYTES, Metrics.CPU_UTILIZATION));
        }
        return usual;
    }

    private TimelineColumns(
            List<Scenario> scenarios,
            List<String> measured,
            boolean isSimulated,
            Split split,
            BiFunction<Scenario, MetricRegistry, List<Metric>> defaults) {
        List<String> taken =
                measured.stream().anyMatch(YieldingMetrics::isYielded) ? YieldingMetrics.takenIn(scenarios) : List.of();
        for (Scenario scenario : scenarios) {
            MetricRegistry registry = isSimulated ? MetricRegistry.of(scenario) : MetricRegistry.ofReal(scenario);
            List<Metric> wanted = new ArrayList<>(defaults.apply(scenario, registry));
            wanted.removeIf(metric -> !MetricRecorder.supports(split, metric));
            measured.forEach(name -> registry.findWritten(name).ifPresent(wanted::add));
            registry.all().stream().filter(TimelineColumns::isSignal).forEach(wanted::add);
            wanted.removeIf(metric -> taken.contains(metric.name()) && YieldingMetrics.yields(metric));
            for (Metric metric : wanted) {
                if (MetricRecorder.supports(split, metric)
                        && (isSimulated || !MetricRecorder.isUsage(metric))
                        && (isSimulated || !new MetricRecorder(Split.NONE, List.of(metric)).needsSimulation())) {
                    columns.putIfAbsent(metric.name(), metric);
                } else {
                    omitted.add(metric.name());
                }
            }
        }
    }

    /**
     * Keeps only the named metrics, or without names the one that best shows progress.
     *
     * @throws InvalidInputException if one cannot be recorded over time
     */
    TimelineColumns only(List<String> names) {
        for (String name : names) {
            if (!columns.containsKey(name)) {
                throw new InvalidInputException(name + " cannot be recorded over time; choose a metric such as "
                        + String.join(", ", columns.keySet())
                        + (ResourceMetrics.isResource(name)
                                ? ", or only sampled resources such as " + Metrics.USED_HEAP
                                : "")
                        + ", or plot it over several runs, with --seeds or a list in --set");
            }
        }
        List<String> kept = !names.isEmpty()
                ? names
                : Stream.of(SpreadMetrics.REACHED, Metrics.THROUGHPUT, Metrics.MESSAGES)
                        .map(Metric::name)
                        .filter(columns::containsKey)
                        .limit(1)
                        .toList();
        columns.keySet().retainAll(kept);
        return this;
    }

    private static boolean isSignal(Metric metric) {
        return metric.recipe() != null && !metric.equals(Metrics.OFFERED);
    }

    List<Metric> all() {
        return List.copyOf(columns.values());
    }

    /** Returns the wanted metrics that cannot be recorded over time. */
    Set<String> omitted() {
        return omitted;
    }

    /** Returns the columns as one scenario defines them. A signal that only other protocols have is absent, not zero. */
    List<Metric> of(Scenario scenario) {
        MetricRegistry registry = MetricRegistry.of(scenario);
        return columns.values().stream()
                .map(column -> isSignal(column)
                        ? registry.find(column.name())
                                .filter(TimelineColumns::isSignal)
                                .orElseGet(() -> absent(column))
                        : column)
                .toList();
    }

    private static Metric absent(Metric column) {
        return Signal.of(Request.class).where(request -> false).share(column.name(), request -> true);
    }
}
