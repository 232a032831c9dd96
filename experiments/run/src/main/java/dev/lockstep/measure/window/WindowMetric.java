package dev.lockstep.measure.window;

import dev.lockstep.data.Suggestions;
import dev.lockstep.measure.LatencySummary;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * A metric of the registry that an {@link OperationWindow} also has.
 *
 * @param alias the short name; equal to {@code name} if there is none
 */
record WindowMetric(String name, String alias, Function<OperationWindow, OptionalDouble> reader) {

    private static final double NANOS_PER_SECOND = 1e9;

    private static final List<WindowMetric> ALL = List.of(
            new WindowMetric("operationsPerSecond", "throughput", WindowMetric::throughput),
            latency("latencyMeanMillis", "latency.mean", LatencySummary::meanMillis),
            latency("latencyDeviationMillis", "latency.deviation", LatencySummary::deviationMillis),
            latency("latencyP50Millis", "latency.p50", LatencySummary::p50Millis),
            latency("latencyP75Millis", "latency.p75", LatencySummary::p75Millis),
            latency("latencyP90Millis", "latency.p90", LatencySummary::p90Millis),
            latency("latencyP95Millis", "latency.p95", LatencySummary::p95Millis),
            latency("latencyP99Millis", "latency.p99", LatencySummary::p99Millis),
            latency("latencyP999Millis", "latency.p99.9", LatencySummary::p999Millis),
            latency("latencyP9999Millis", "latency.p99.99", LatencySummary::p9999Millis),
            latency("latencyMaxMillis", "latency.max", LatencySummary::maxMillis),
            latency("outlierShare", "outlierShare", LatencySummary::outlierShare),
            fraction("succeededShare", "succeeded", OperationWindow::succeeded),
            fraction("failedShare", "failed", window -> window.failed() + window.abandoned()),
            fraction("abandonedShare", "abandoned", OperationWindow::abandoned),
            new WindowMetric(
                    "pendingShare",
                    "pending",
                    window -> ratio(window.pending(), window.pending() + window.completed())),
            count("operationsSucceeded", OperationWindow::succeeded),
            count("operationsFailed", OperationWindow::failed),
            count("operationsAbandoned", OperationWindow::abandoned),
            count("operationsPending", OperationWindow::pending));

    static final List<String> SPELLINGS = Stream.concat(
                    ALL.stream().map(WindowMetric::alias), ALL.stream().map(WindowMetric::name))
            .distinct()
            .toList();

    static WindowMetric named(String name) {
        for (WindowMetric metric : ALL) {
            if (metric.name.equals(name) || metric.alias.equals(name)) {
                return metric;
            }
        }
        throw new IllegalArgumentException("metric=" + name + " is not measured in windows"
                + Suggestions.closest(name, SPELLINGS)
                        .map(similar -> ", did you mean " + similar + "?")
                        .orElse("")
                + " (windows have: "
                + String.join(", ", ALL.stream().map(WindowMetric::alias).toList()) + ")");
    }

    OptionalDouble value(OperationWindow window) {
        return reader.apply(window);
    }

    private static OptionalDouble throughput(OperationWindow window) {
        return window.isIdle()
                ? OptionalDouble.empty()
                : ratio(window.succeeded() * NANOS_PER_SECOND, window.endNanos() - window.startNanos());
    }

    private static WindowMetric latency(String name, String alias, ToDoubleFunction<LatencySummary> value) {
        return new WindowMetric(
                name,
                alias,
                window -> window.succeeded() == 0
                        ? OptionalDouble.empty()
                        : OptionalDouble.of(value.applyAsDouble(window.latency())));
    }

    private static WindowMetric fraction(String name, String alias, ToLongFunction<OperationWindow> count) {
        return new WindowMetric(name, alias, window -> ratio(count.applyAsLong(window), window.completed()));
    }

    private static WindowMetric count(String name, ToLongFunction<OperationWindow> count) {
        return new WindowMetric(name, name, window -> OptionalDouble.of(count.applyAsLong(window)));
    }

    private static OptionalDouble ratio(double numerator, long denominator) {
        return denominator <= 0 ? OptionalDouble.empty() : OptionalDouble.of(numerator / denominator);
    }
}
