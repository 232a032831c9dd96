package dev.lockstep.study.real;

import dev.lockstep.measure.availability.Availability;
import dev.lockstep.measure.availability.LeaseMeasure;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.results.TextTable;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.TrafficByKind;
import dev.lockstep.scenario.real.ResourceValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Compares the metrics that real threads and virtual time have in common. */
final class RealMetrics {

    private static final double MICROS_PER_SECOND = 1e6;

    private final RealResult real;
    private final RunResult virtual;
    private final Map<String, Number> realValues;
    private final Map<String, Number> virtualValues;

    RealMetrics(Comparison comparison) {
        this.real = comparison.real();
        this.virtual = comparison.virtual().result();
        this.realValues = MetricValues.of(real.asRunResult());
        this.virtualValues = MetricValues.of(virtual);
    }

    /** Returns one row per metric: measured, predicted, and their ratio. */
    TextTable rows() {
        TextTable table = new TextTable().text("").figures(real.hostName(), "virtual time", "real / virtual");
        addMetric(table, "operations per second", "operationsPerSecond");
        addMetric(table, "latency p50, ms", "latencyP50Millis");
        addMetric(table, "latency p90, ms", "latencyP90Millis");
        addMetric(table, "latency p99, ms", "latencyP99Millis");
        addMetric(table, "latency p99.9, ms", "latencyP999Millis");
        addMetric(table, "latency max, ms", "latencyMaxMillis");
        add(table, "availability, %", availabilityPercent(real.measures()), availabilityPercent(virtual.measures()));
        if (real.ranOnProcesses()) {
            addMeasure(table, "longest outage, s", "longestDowntimeSeconds");
            addMeasure(table, "total outage, s", "downtimeSeconds");
            return table;
        }
        addMeasure(table, "lease expiries", LeaseMeasure.EXPIRIES);
        addMeasure(table, "longest renewal, s", LeaseMeasure.LONGEST);
        add(table, "messages per operation", messagesPerOperation(real.asRunResult()), messagesPerOperation(virtual));
        add(table, "CPU of replicas per operation, us", realCpuMicros(), modeledCpuMicros());
        return table;
    }

    /** Adds a row for a metric that only some workloads have. */
    private void addMeasure(TextTable table, String label, String name) {
        if (realValues.containsKey(name)) {
            addMetric(table, label, name);
        }
    }

    /** Returns whether interference from other processes invalidated the measurement. */
    boolean isInvalid() {
        return real.whyInvalid().isPresent();
    }

    /** Returns the reasons why the two runs cannot be compared, or only in part. */
    List<String> limits() {
        List<String> sentences = new ArrayList<>();
        if (real.operations().succeeded() == 0 || virtual.operations().succeeded() == 0) {
            sentences.add("There is nothing to compare: in at least one of the two runs, no operation succeeded.");
        }
        if (real.seconds() < virtual.virtualSeconds()
                || (!virtual.held() && virtual.virtualSeconds() < real.seconds())
                || virtual.stopped().equals("STOPPED")) {
            sentences.add(String.format(
                    Locale.ROOT,
                    "The runs cover different parts of the scenario: %.1f s on %s, %.1f s in virtual time.",
                    real.seconds(),
                    real.hostName(),
                    virtual.virtualSeconds()));
        }
        List<String> ofReal = RealWindow.notes(real.asRunResult());
        RealWindow.notes(virtual).stream()
                .filter(note -> !ofReal.contains(note))
                .forEach(note -> sentences.add(note + " (virtual time)"));
        return sentences;
    }

    private static @Nullable Double availabilityPercent(Map<String, Number> metrics) {
        Number fraction = metrics.get(Availability.FRACTION);
        return fraction == null ? null : 100 * fraction.doubleValue();
    }

    private void addMetric(TextTable table, String label, String name) {
        add(table, label, realValues.get(name), virtualValues.get(name));
    }

    private void add(TextTable table, String name, @Nullable Number measured, @Nullable Number predicted) {
        Double ratio = isInvalid() ? null : ratio(measured, predicted);
        table.row(name, text(measured), text(predicted), text(ratio));
    }

    static String text(@Nullable Number metric) {
        return metric == null
                ? ""
                : (metric instanceof LowerBound ? ReportNumbers.ABOVE : "")
                        + ReportNumbers.hundredths(metric.doubleValue());
    }

    /** Returns a quotient, or null unless both values are exact. */
    static @Nullable Double ratio(@Nullable Number value, @Nullable Number reference) {
        if (value == null || reference == null || value instanceof LowerBound || reference instanceof LowerBound) {
            return null;
        }
        return reference.doubleValue() <= 0 ? null : value.doubleValue() / reference.doubleValue();
    }

    static @Nullable Double messagesPerOperation(RunResult result) {
        return perOperation(messages(result.messages()), all(result.succeededPerSecond()));
    }

    @Nullable
    Double realCpuMicros() {
        return ResourceValues.of(real).get(ResourceValues.REPLICAS_CPU);
    }

    @Nullable
    Double modeledCpuMicros() {
        double seconds = virtual.nodeCpuSeconds().stream()
                .mapToDouble(Double::doubleValue)
                .sum();
        return perOperation(seconds * MICROS_PER_SECOND, all(virtual.succeededPerSecond()));
    }

    private static double messages(Map<String, TrafficByKind> byKind) {
        return byKind.values().stream().mapToLong(TrafficByKind::messages).sum();
    }

    private static long all(List<Long> succeededPerSecond) {
        return succeededPerSecond.stream().mapToLong(Long::longValue).sum();
    }

    private static @Nullable Double perOperation(double total, long operations) {
        return operations == 0 ? null : total / operations;
    }
}
