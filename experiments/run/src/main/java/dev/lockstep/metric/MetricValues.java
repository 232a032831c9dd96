package dev.lockstep.metric;

import dev.lockstep.measure.Degradation;
import dev.lockstep.measure.HeldThroughput;
import dev.lockstep.measure.LatencySummary;
import dev.lockstep.measure.OperationCounts;
import dev.lockstep.measure.PhaseLatency;
import dev.lockstep.measure.SteadyLatency;
import dev.lockstep.measure.availability.Availability;
import dev.lockstep.measure.latency.LatencyPercentile;
import dev.lockstep.measure.latency.LatencyStatistic;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.FaultImpact;
import dev.lockstep.scenario.MachineUse;
import dev.lockstep.scenario.NodeUse;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.TrafficByKind;
import dev.lockstep.scenario.WindowResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Extracts metric values from a run result. A metric that was not measured has no entry. */
@Internal
public final class MetricValues {

    private static final List<String> OUTCOMES = List.of("Succeeded", "Failed", "Abandoned", "Pending");
    private static final double MICROS_PER_SECOND = 1e6;

    private MetricValues() {}

    /**
     * Returns all values of a run by name, starting with the common metrics in their declared order. NaN is treated as
     * absent.
     */
    public static Map<String, Number> of(RunResult result) {
        Map<String, Number> values = new LinkedHashMap<>();
        if (result.operations().invoked() > 0) {
            values.put("operationsPerSecond", result.wholeRunOperationsPerSecond());
        }
        values.putAll(of(result.wholeRunLatency()));

        values.putAll(of(result.operations()));
        values.computeIfAbsent(Availability.OVERDUE, result.measures()::get);
        values.putAll(outcomeShares(values));
        putSteadiness(result, values);
        putCosts(result, values);
        putUtilization(result.nodes(), result.machines(), values);
        putFaults(result, values);
        putPhases(result.phases(), values);
        result.measures().forEach((name, value) -> values.putIfAbsent(name, value));
        WindowMetrics.apply(result, values);
        result.lowerBounds()
                .forEach(name -> values.computeIfPresent(name, (same, value) -> LowerBound.when(true, value)));
        putSteady(result, values);
        values.entrySet()
                .removeIf(entry -> entry.getKey().isBlank()
                        || Double.isNaN(entry.getValue().doubleValue()));
        Map<String, Number> ordered = new LinkedHashMap<>();
        for (Metric metric : CommonMetrics.OF_RUN) {
            ordered.computeIfAbsent(metric.name(), values::get);
        }
        ordered.putAll(values);
        return ordered;
    }

    /** Returns the value of one metric, or null if it is absent. A {@link LatencyPercentile} need not have been selected. */
    public static @Nullable Number of(RunResult result, Metric metric) {
        Optional<LatencyPercentile> percentile = LatencyPercentile.of(metric);
        return percentile.isPresent()
                ? of(result, percentile.get())
                : of(result).get(metric.name());
    }

    /** Returns the value of a percentile, or null if it is absent. */
    public static @Nullable Number of(RunResult result, LatencyPercentile percentile) {
        WindowResult window = result.window();
        return window == null ? null : percentile.valueIn(window.requests()).orElse(null);
    }

    /** Returns the latency metrics, which are empty if no operation succeeded. */
    public static Map<String, Number> of(LatencySummary latency) {
        Map<String, Number> values = new LinkedHashMap<>();
        if (latency.count() > 0) {
            for (LatencyStatistic statistic : LatencyStatistic.values()) {
                values.put(statistic.metric(), statistic.of(latency));
            }
            values.put("outlierShare", latency.outlierShare());
        }
        return values;
    }

    /** Returns the number of operations with each outcome. */
    public static Map<String, Number> of(OperationCounts operations) {
        Map<String, Number> values = new LinkedHashMap<>();
        values.put("operationsSucceeded", operations.succeeded());
        values.put("operationsFailed", operations.failed());
        values.put("operationsAbandoned", operations.abandoned());
        values.put("operationsPending", operations.pending());
        return values;
    }

    /** Returns whether the detected warm-up of a run is longer than the window allows for, and hides no disturbance or unserved request. */
    private static boolean hasLongWarmUp(RunResult result, WindowResult window) {
        SteadyLatency steady = result.steadyLatency();
        return steady != null
                && steady.fromSeconds() > window.fromSeconds()
                && steady.fromSeconds() <= window.warmUpLimitSeconds()
                && !result.lowerBounds().contains(LatencyStatistic.MAX.metric());
    }

    private static void putSteady(RunResult result, Map<String, Number> values) {
        SteadyLatency steady = result.steadyLatency();
        WindowResult window = result.window();
        if (window != null && !hasLongWarmUp(result, window)) {
            for (String statistic : List.of("Mean", "P50", "P90", "P95", "P99", "P999")) {
                values.computeIfAbsent(
                        "steadyLatency" + statistic + "Millis", name -> values.get("latency" + statistic + "Millis"));
            }
        } else if (steady != null && steady.latency().count() > 0) {
            values.put("steadyLatencyMeanMillis", steady.meanMillis());
            values.put("steadyLatencyP50Millis", steady.latency().p50Millis());
            values.put("steadyLatencyP90Millis", steady.latency().p90Millis());
            values.put("steadyLatencyP95Millis", steady.latency().p95Millis());
            values.put("steadyLatencyP99Millis", steady.latency().p99Millis());
            values.put("steadyLatencyP999Millis", steady.latency().p999Millis());
        }
    }

    /**
     * Derives the fraction of operations with each outcome from their counts; empty if none was invoked. Abandoned and
     * overdue operations also count as failed.
     */
    public static Map<String, Double> outcomeShares(Map<String, ? extends Number> values) {
        Map<String, Double> shares = new LinkedHashMap<>();
        double invoked =
                OUTCOMES.stream().mapToDouble(outcome -> count(values, outcome)).sum();
        if (invoked > 0) {
            for (String outcome : OUTCOMES) {
                shares.put(outcome.toLowerCase(Locale.ROOT) + "Share", count(values, outcome) / invoked);
            }
            double timedOut = count(values, "Abandoned") + count(values, "Overdue");
            shares.put("failedShare", (count(values, "Failed") + timedOut) / invoked);
        }
        return shares;
    }

    private static double count(Map<String, ? extends Number> values, String outcome) {
        Number count = values.get("operations" + outcome);
        return count == null ? 0 : count.doubleValue();
    }

    private static void putSteadiness(RunResult result, Map<String, Number> values) {
        HeldThroughput sustained = result.heldThroughput();
        if (sustained != null) {
            values.put("operationsPerSecondHeld", sustained.perSecond());
            values.put("throughputVariation", sustained.variation());
        }
        Degradation degradation = result.degradation();
        if (degradation != null) {
            values.put("throughputDegradationShare", degradation.throughputShare());
            if (degradation.latencyShare() != null) {
                values.put("latencyDegradationShare", degradation.latencyShare());
            }
        }
    }

    private static void putCosts(RunResult result, Map<String, Number> values) {
        long messages = sum(result, true);
        long bytes = sum(result, false);
        values.put("messages", messages);
        values.put("bytes", bytes);
        // traffic includes the warm-up of a real run, which its operation counts omit
        long succeeded = Math.max(
                result.operations().succeeded(),
                result.succeededPerSecond().stream().mapToLong(Long::longValue).sum());
        if (succeeded > 0) {
            values.put("messagesPerOperation", (double) messages / succeeded);
            values.put("bytesPerOperation", (double) bytes / succeeded);
            if (!result.nodes().isEmpty()) {
                double cpuSeconds = result.nodeCpuSeconds().stream()
                        .mapToDouble(Double::doubleValue)
                        .sum();
                values.put("cpuMicrosPerOperation", cpuSeconds * MICROS_PER_SECOND / succeeded);
            }
        }
    }

    private static void putPhases(List<PhaseLatency> phases, Map<String, Number> values) {
        for (PhaseLatency phase : phases) {
            values.put(PhaseLatency.meanFigure(phase.phase()), phase.meanMillis());
            values.put(PhaseLatency.shareFigure(phase.phase()), phase.share());
        }
    }

    static void putUtilization(List<NodeUse> nodes, @Nullable List<MachineUse> machines, Map<String, Number> values) {
        if (machines != null) {
            values.putAll(MachineMetrics.of(machines));
            return;
        }
        nodes.stream().mapToDouble(NodeUse::cpu).max().ifPresent(max -> values.put("cpuMaxShare", max));
        nodes.stream().mapToDouble(NodeUse::networkCard).max().ifPresent(max -> values.put("networkCardMaxShare", max));
        nodes.stream().mapToDouble(NodeUse::disk).max().ifPresent(max -> values.put("diskMaxShare", max));
    }

    /**
     * Adds the worst impact of any fault. The recovery time is absent if throughput never recovered from one of them.
     */
    private static void putFaults(RunResult result, Map<String, Number> values) {
        List<FaultImpact> impacts = result.faultImpacts();
        Number outage = result.measures().getOrDefault("outageMaxSeconds", FaultImpact.longestOutageSeconds(impacts));
        double recovery = Double.NEGATIVE_INFINITY;
        boolean isLost = false;
        for (FaultImpact impact : impacts) {
            Double recovered = impact.recoverySeconds();
            recovery = recovered == null ? recovery : Math.max(recovery, recovered);
            isLost |= impact.throughputLost() || impact.outageOpen();
        }
        if (!impacts.isEmpty()) {
            values.put("outageMaxSeconds", outage);
        }
        if (recovery >= 0 && !isLost) {
            values.put("recoveryMaxSeconds", recovery);
        }
    }

    private static long sum(RunResult result, boolean ofMessages) {
        long sum = 0;
        for (TrafficByKind kind : result.messages().values()) {
            sum += ofMessages ? kind.messages() : kind.bytes();
        }
        return sum;
    }
}
