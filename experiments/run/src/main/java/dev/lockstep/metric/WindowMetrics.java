package dev.lockstep.metric;

import com.google.common.collect.Maps;
import dev.lockstep.measure.WindowRequests;
import dev.lockstep.measure.latency.Access;
import dev.lockstep.measure.latency.LatencyStatistic;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.WindowResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The metrics that describe the measurement window. Each has a counterpart for the whole run, whose name has a prefix. */
@Internal
public final class WindowMetrics {
    private static final String WHOLE_RUN = "wholeRun.";
    private static final List<String> SHARES = List.of("succeededShare", "failedShare", "abandonedShare");
    private static final List<String> COSTS =
            List.of("messagesPerOperation", "bytesPerOperation", "cpuMicrosPerOperation", "fsyncsPerOperation");
    private static final List<String> UTILIZATION = List.of(
            "cpuMaxShare",
            "networkCardMaxShare",
            "diskMaxShare",
            "regionLinkMaxShare",
            "replicaCpuMaxShare",
            "cpuImbalance",
            "machineLoadMax");
    private static final List<String> NAMES = Stream.of(
                    List.of("operationsPerSecond"),
                    Stream.of(LatencyStatistic.values())
                            .map(LatencyStatistic::metric)
                            .toList(),
                    List.of("outlierShare"),
                    SHARES,
                    COSTS,
                    UTILIZATION)
            .flatMap(List::stream)
            .toList();

    private WindowMetrics() {}

    /** Returns whether a metric is the counterpart of another for the whole run. Reports show these only on request. */
    public static boolean isOfWholeRun(String name) {
        return name.startsWith(WHOLE_RUN) && NAMES.contains(name.substring(WHOLE_RUN.length()));
    }

    /** Returns whether a metric that is computed from events covers the whole run: a built-in total, or a signal whose name says so. */
    static boolean coversRun(Metric metric) {
        return metric.recipe() == null || metric.name().startsWith(WHOLE_RUN);
    }

    /** Returns the name of a metric's counterpart for the whole run, if it has one. */
    public static Optional<String> counterpartOf(String name) {
        return NAMES.contains(name) ? Optional.of(WHOLE_RUN + name) : Optional.empty();
    }

    /** Returns the name of a metric's counterpart, if that has the definition which the metric had in this revision. */
    public static Optional<String> counterpartOf(String name, int revision) {
        int lastWithoutWindow = name.equals("failedShare") || name.equals("networkCardMaxShare") ? 1 : 0;
        return revision == lastWithoutWindow ? counterpartOf(name) : Optional.empty();
    }

    /** Returns whether a metric has another meaning in a result without a window. */
    public static boolean dependsOnWindow(String name) {
        return NAMES.contains(name)
                || name.matches(
                        "steadyLatency.+|phase.+(MeanMillis|Share)|operationsPerSecondHeld|throughputVariation");
    }

    /** Returns the counterparts of those metrics that have one. They depend on the length of the run, so none is better or worse. */
    static List<Metric> ofWholeRun(List<Metric> metrics) {
        return metrics.stream()
                .filter(metric -> NAMES.contains(metric.name()))
                .map(metric -> Metric.of(
                                WHOLE_RUN + metric.name(),
                                metric.unit(),
                                "Like " + metric.name() + ", for the whole run.")
                        .neutral()
                        .absentWhen(
                                metric.unit() == Metric.Unit.MILLIS
                                        ? "no operation succeeded"
                                        : SHARES.contains(metric.name())
                                                ? "no operation was invoked"
                                                : metric.absence())
                        .alsoNamed(metric.aliases().stream()
                                .map(alias -> WHOLE_RUN + alias)
                                .toArray(String[]::new)))
                .toList();
    }

    /** Returns the counterparts of the statistics of latency for reads and for writes. */
    static List<Metric> ofReadsAndWrites(List<Metric> metrics) {
        Map<String, Metric> byName = Maps.uniqueIndex(metrics, Metric::name);
        List<Metric> counterparts = new ArrayList<>();
        for (Access access : Access.values()) {
            for (LatencyStatistic statistic : LatencyStatistic.values()) {
                Metric ofAll = Objects.requireNonNull(byName.get(statistic.metric()));
                counterparts.add(Metric.millis(
                                access.metric(statistic), "Like " + ofAll.name() + ", for " + access.word() + "s only.")
                        .lowerIsBetter()
                        .absentWhen("no " + access.word() + " ended or became overdue")
                        .alsoNamed(access.word() + "." + ofAll.aliases().get(0)));
            }
        }
        return counterparts;
    }

    /** Renames the values of the whole run, and replaces them with those of the window if the result has one. */
    static void apply(RunResult result, Map<String, Number> values) {
        NAMES.forEach(name -> values.computeIfAbsent(WHOLE_RUN + name, renamed -> values.get(name)));
        WindowResult window = result.window();
        if (window == null) {
            return;
        }
        WindowRequests requests = window.requests();
        values.put("operationsPerSecond", requests.operationsPerSecond());
        values.putAll(MetricValues.of(requests.latency()));
        putShares(requests, values);
        if (!window.busiestNodes().isEmpty()) {
            COSTS.forEach(values::remove);
            values.putAll(window.costs());
            MetricValues.putUtilization(window.busiestNodes(), window.machines(), values);
        }
    }

    /** Requests in flight have no outcome yet, so they are in no fraction. */
    private static void putShares(WindowRequests requests, Map<String, Number> values) {
        double decided = (double) requests.operations().succeeded() + requests.unserved();
        if (decided > 0) {
            values.put("succeededShare", requests.operations().succeeded() / decided);
            values.put("failedShare", requests.unserved() / decided);
            values.put("abandonedShare", requests.operations().abandoned() / decided);
        } else {
            SHARES.forEach(values::remove);
        }
    }
}
