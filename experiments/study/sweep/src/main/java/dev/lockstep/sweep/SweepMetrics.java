package dev.lockstep.sweep;

import com.google.common.collect.Streams;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.measure.availability.Availability;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.Metrics;
import dev.lockstep.metric.WindowMetrics;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.protocol.SpreadMetrics;
import dev.lockstep.scenario.ScenarioTree;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects the metrics that a sweep or comparison shows. */
@Internal
public final class SweepMetrics {

    private static final List<String> DEFAULTS =
            List.of(RunFigures.OPERATIONS_PER_SECOND, RunFigures.LATENCY_P50, RunFigures.LATENCY_P99);

    private static final List<String> COMPARED = List.of(
            RunFigures.OPERATIONS_PER_SECOND,
            Availability.FRACTION,
            RunFigures.SUCCEEDED_SHARE,
            RunFigures.LATENCY_P50,
            RunFigures.LATENCY_P99,
            RunFigures.MESSAGES_PER_OPERATION,
            RunFigures.BYTES_PER_OPERATION,
            RunFigures.CPU_MAX);
    /** The default metrics for comparing scenarios without client operations. */
    private static final List<String> COMPARED_WITHOUT_OPERATIONS = List.of("messages", "bytes", RunFigures.CPU_MAX);

    /** What a protocol pays for its latency and availability, in addition to its reach. */
    private static final List<String> COSTS =
            List.of(RunFigures.MESSAGES_PER_OPERATION, Metrics.STALE_READS.name(), SpreadMetrics.DELIVERY_P50.name());

    private static final int MAX_UNMARKED = 4;

    private SweepMetrics() {}

    /**
     * Returns the metrics to compare: the requested ones, or else the headline metrics and the costs. The reach is always compared.
     *
     * @param found the metrics that at least one run reported
     * @param protocols the metrics of each protocol
     */
    public static List<String> compared(
            List<String> requested, Set<String> found, MetricRegistry metrics, List<MetricRegistry> protocols) {
        if (!requested.isEmpty()) {
            return metrics.withReach(requested, found);
        }
        // The oldest stored sweeps lack the availability metric.
        Stream<String> common = found.contains(RunFigures.OPERATIONS_PER_SECOND)
                ? COMPARED.stream().filter(name -> found.contains(name) || !name.equals(Availability.FRACTION))
                : COMPARED_WITHOUT_OPERATIONS.stream();
        Stream<String> headlines =
                Stream.concat(metrics.headlines().stream().filter(found::contains), leading(protocols, found).stream());
        return metrics.withReach(Stream.concat(common, headlines).toList(), found);
    }

    /**
     * Checks that the baseline and at least one other arm have each requested metric. Some metrics are
     * protocol-specific.
     *
     * @throws InvalidInputException if a metric cannot be compared
     */
    public static void requireShared(List<String> requested, List<Cell> cells) {
        Map<String, MetricRegistry> own = new LinkedHashMap<>();
        cells.forEach(cell ->
                own.computeIfAbsent(cell.parameters().get(ArmGrid.ARM), arm -> MetricRegistry.of(cell.scenario())));
        String first = own.keySet().iterator().next();
        for (String name : requested) {
            List<String> having = own.entrySet().stream()
                    .filter(arm -> arm.getValue().find(name).isPresent())
                    .map(Map.Entry::getKey)
                    .toList();
            if (!having.contains(first) || having.size() < 2) {
                throw new InvalidInputException("--measure " + name + " must be a metric of " + first
                        + " and of at least one other arm, but only " + String.join(" and ", having)
                        + (having.size() == 1 ? " has it" : " have it") + "; every protocol has "
                        + RunFigures.COMMON.stream()
                                .filter(common -> !WindowMetrics.isOfWholeRun(common))
                                .collect(Collectors.joining(", ")));
            }
        }
    }

    /** Returns an error message for each name that is not in the registry. */
    public static List<String> unknown(List<String> requested, MetricRegistry metrics) {
        return requested.stream()
                .filter(name -> metrics.findWritten(name).isEmpty())
                .distinct()
                .map(name -> "--measure " + metrics.unknown(name))
                .toList();
    }

    /**
     * Returns an error message for each metric that a sweep lacks. An experiment's own metrics are known only after a
     * run, so this method may execute the first run.
     */
    public static List<String> unknown(List<String> requested, SweepExecution execution) {
        List<String> unknown = unknown(requested, execution.plan().metrics());
        if (unknown.isEmpty() || execution.plan().choice().experiment() == null) {
            return unknown;
        }
        return unknown(
                requested,
                execution
                        .plan()
                        .metrics()
                        .withReported(RunFigures.of(execution.early(0).result()).keySet()));
    }

    /**
     * Returns an error message for each unknown metric of an invalid grid, as far as the base scenario determines the
     * metrics.
     */
    public static List<String> unknown(List<String> requested, ScenarioTree base, List<String> axes) {
        if (axes.stream().anyMatch(axis -> axis.startsWith("protocol="))) {
            return List.of();
        }
        try {
            return unknown(requested, MetricRegistry.of(base.bind()));
        } catch (InvalidInputException notKnown) {
            return List.of();
        }
    }

    /**
     * Returns the requested metrics or, by default, throughput and latency, whether or not the runs will report them.
     */
    public static List<String> orDefaults(List<String> requested) {
        return requested.isEmpty() ? DEFAULTS : requested.stream().distinct().toList();
    }

    /** Returns the columns of a table: the selected metrics, and each reach metric that is not 0 or absent in every cell. */
    public static List<String> shown(List<String> requested, SweepResult result) {
        boolean endsUnderLoad = result.metrics().spreadsItems()
                && result.cells().stream()
                        .anyMatch(cell -> cell.cell().scenario().endsUnderLoad());
        Set<String> nonzero = result.cells().stream()
                .flatMap(cell -> cell.coverage().keySet().stream().filter(name -> mayBeNonzero(cell, name)))
                .filter(name -> !endsUnderLoad || !MetricRegistry.isOfFinalState(name))
                .collect(Collectors.toSet());
        return result.metrics().withReach(selected(requested, result), nonzero);
    }

    /**
     * Returns the requested metrics or else the headline metrics that some cell reported, or else the first few of the protocol.
     */
    private static List<String> selected(List<String> requested, SweepResult result) {
        if (!requested.isEmpty()) {
            return requested.stream().distinct().toList();
        }
        Set<String> found = new LinkedHashSet<>();
        result.cells().forEach(cell -> found.addAll(cell.coverage().keySet()));
        if (result.plan().choice().experiment() != null) {
            // For an experiment, the metrics of interest are its own.
            found.removeAll(result.plan().metrics().names());
            found.removeIf(WindowMetrics::isOfWholeRun);
            return List.copyOf(found);
        }
        List<String> headlines = leading(byProtocol(result.plan()), found).stream()
                .filter(name -> !name.equals(Availability.DOWNTIME)
                        || result.cells().stream().anyMatch(SweepMetrics::mayBeDown))
                .toList();
        return !headlines.isEmpty()
                ? headlines
                : Stream.concat(
                                result.metrics().specific().stream().map(Metric::name),
                                COMPARED_WITHOUT_OPERATIONS.stream())
                        .filter(found::contains)
                        .limit(MAX_UNMARKED)
                        .toList();
    }

    /** Returns a test that is known before the first run, and that each metric passes which {@link #shown} can return. */
    public static Predicate<String> mayBeShown(List<String> requested, SweepPlan plan) {
        MetricRegistry known = plan.metrics(requested);
        Set<String> names = new LinkedHashSet<>(known.resolve(requested));
        known.reach().forEach(metric -> names.add(metric.name()));
        if (!requested.isEmpty()) {
            return names::contains;
        }
        List<MetricRegistry> protocols = byProtocol(plan);
        protocols.forEach(protocol -> names.addAll(protocol.leading()));
        protocols.forEach(protocol -> names.addAll(protocol.headlines()));
        names.addAll(known.headlines());
        names.addAll(DEFAULTS);
        boolean lacksClients =
                plan.cells().stream().anyMatch(cell -> cell.scenario().clients() == 0);
        if (lacksClients || protocols.size() > 1) {
            names.addAll(COSTS);
            names.addAll(COMPARED_WITHOUT_OPERATIONS);
        }
        if (lacksClients) {
            known.specific().forEach(metric -> names.add(metric.name()));
        }
        Set<String> registered = new LinkedHashSet<>(known.names());
        return name -> names.contains(name) || (plan.choice().experiment() != null && !registered.contains(name));
    }

    /** Returns the metrics of each protocol of a sweep. */
    public static List<MetricRegistry> byProtocol(SweepPlan plan) {
        Map<String, MetricRegistry> registries = new LinkedHashMap<>();
        plan.cells()
                .forEach(cell -> registries.computeIfAbsent(
                        cell.scenario().protocol(), name -> MetricRegistry.of(cell.scenario())));
        return List.copyOf(registries.values());
    }

    /**
     * Returns the default columns among the metrics that were found. For several protocols, these are the leading
     * metrics that all of them have, followed by the costs.
     */
    public static List<String> leading(List<MetricRegistry> protocols, Set<String> found) {
        boolean allSpread = protocols.stream().allMatch(MetricRegistry::spreadsItems);
        Stream<String> names = protocols.stream()
                .flatMap(protocol -> (allSpread ? protocol.leading() : protocol.headlines()).stream());
        if (protocols.size() > 1) {
            names = Streams.concat(
                    names.filter(name -> isShared(name, protocols)),
                    found.contains(RunFigures.MESSAGES_PER_OPERATION)
                            ? Stream.of()
                            : COMPARED_WITHOUT_OPERATIONS.stream(),
                    COSTS.stream());
        }
        return names.filter(found::contains).distinct().toList();
    }

    /** Returns the columns whose comparison a summary warns about. That a protocol lacks another's metric needs no warning. */
    public static List<String> warnedAbout(List<String> shown, List<MetricRegistry> protocols) {
        return shown.stream().filter(name -> isShared(name, protocols)).toList();
    }

    /** A metric that no protocol registers belongs to the experiment, so it is also shared. */
    private static boolean isShared(String name, List<MetricRegistry> protocols) {
        return protocols.stream()
                        .map(protocol -> protocol.find(name).isPresent())
                        .distinct()
                        .count()
                <= 1;
    }

    /** A downtime of 0 is news only under faults. */
    private static boolean mayBeDown(CellResult cell) {
        return mayBeNonzero(cell, Availability.DOWNTIME)
                || cell.cell().scenario().hasFaults();
    }

    /** A metric that only some runs have is not known to be 0. */
    private static boolean mayBeNonzero(CellResult cell, String metric) {
        Estimate mean = cell.measures().get(metric);
        return mean == null ? cell.violations() == 0 && cell.coverage().containsKey(metric) : mean.mean() != 0;
    }
}
