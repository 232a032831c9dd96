package dev.lockstep.report;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MICRO;
import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.measure.Availability;
import dev.lockstep.measure.Degradation;
import dev.lockstep.measure.LeaseMeasure;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.realtime.ResourceUse;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.Prediction;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.ResourceValues;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.TrafficByKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Compares the metrics that real threads and virtual time have in common, and explains their differences. */
final class RealMetrics {

    private static final double MICROS_PER_SECOND = 1e6;
    /** Above this CPU utilization, nodes compete for cores and no longer behave as they would on separate machines. */
    private static final double BUSY_UTILIZATION = 0.8;

    /** The smallest relative drop in throughput that is reported. */
    private static final double MIN_THROUGHPUT_DROP = 0.1;
    /** Above this fraction of the CPU time, JIT compilation distorts the cost per operation. */
    private static final double MAX_JIT_FRACTION = 0.1;

    private final RealResult real;
    private final Prediction prediction;
    private final RunResult virtual;
    private final @Nullable ResourceUse use;
    private final Map<String, Double> resources;
    private final Map<String, Number> realValues;
    private final Map<String, Number> virtualValues;
    /** The time that threads waited for cores used by other processes, or null if it was negligible. */
    private final @Nullable Double runQueueWaitSeconds;

    RealMetrics(Comparison comparison) {
        this.real = comparison.real();
        this.prediction = comparison.virtual();
        this.virtual = prediction.result();
        this.realValues = MetricValues.of(real.asRunResult());
        this.virtualValues = MetricValues.of(virtual);
        this.use = real.resources();
        this.resources = ResourceValues.of(real);
        this.runQueueWaitSeconds = use == null ? null : runQueueWaitSeconds(use);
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
            return withProcessRows(table);
        }
        addMeasure(table, "lease expiries", LeaseMeasure.EXPIRIES);
        addMeasure(table, "longest renewal, s", LeaseMeasure.LONGEST);
        add(table, "messages per operation", messagesPerOperation(real.asRunResult()), messagesPerOperation(virtual));
        add(table, "CPU of replicas per operation, us", realCpuMicros(), modeledCpuMicros());
        add(table, "total CPU per operation, us", resources.get(ResourceValues.CPU), simulatorCpuMicros());
        add(table, "  of which JIT compiler, us", perOperation(compilerMicros(), measured()), null);
        add(
                table,
                "allocated by replicas per operation, bytes",
                resources.get(ResourceValues.REPLICAS_ALLOCATED),
                null);
        add(table, "total allocation per operation, bytes", resources.get(ResourceValues.ALLOCATED), simulatorBytes());
        return table;
    }

    /** Adds the outages, and the costs, which a simulation of whole servers does not predict. */
    private TextTable withProcessRows(TextTable table) {
        addMeasure(table, "longest outage, s", "longestDowntimeSeconds");
        addMeasure(table, "total outage, s", "downtimeSeconds");
        add(table, "CPU of servers per operation, us", realCpuMicros(), null);
        add(table, "allocated by servers per operation, bytes", resources.get(ResourceValues.REPLICAS_ALLOCATED), null);
        return table;
    }

    /** Adds a row for a metric that only some workloads have. */
    private void addMeasure(TextTable table, String label, String name) {
        if (realValues.containsKey(name)) {
            addMetric(table, label, name);
        }
    }

    /** Describes the differences in sentences. */
    List<String> differences() {
        List<String> sentences = new ArrayList<>();
        if (hasOperations() && !isInvalid()) {
            if (!real.stopped().equals("STOPPED")) {
                addRatios(sentences);
            }
            addMachine(sentences);
        }
        sentences.addAll(caveats());
        return sentences;
    }

    /** Returns whether interference from other processes invalidated the measurement. */
    boolean isInvalid() {
        return runQueueWaitSeconds != null;
    }

    private boolean hasOperations() {
        return real.operations().succeeded() > 0 && virtual.operations().succeeded() > 0;
    }

    /** Returns the caveats that apply to the results. */
    List<String> caveats() {
        List<String> sentences = new ArrayList<>(warnings());
        addDrift(sentences);
        return sentences;
    }

    /** Returns the caveats that limit the comparison. */
    List<String> warnings() {
        List<String> sentences = new ArrayList<>();
        if (!hasOperations()) {
            sentences.add("There is nothing to compare: in at least one of the two runs, no operation succeeded.");
        }
        real.whyInvalid().ifPresent(reason -> sentences.add("The comparison is invalid: " + reason));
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
        sentences.addAll(RealWindow.sentences(real, virtual));
        sentences.addAll(CryptographyNote.of(real));
        addCompiler(sentences);
        return sentences;
    }

    /** Adds sentences on changes during the run: what rises with latency, heap growth and falling throughput. */
    private void addDrift(List<String> sentences) {
        sentences.add(LatencyCorrelation.of(real).text());
        sentences.addAll(new LeakText(real).sentences());
        Degradation degradation = real.degradation();
        if (runQueueWaitSeconds == null && degradation != null && degradation.throughputShare() > MIN_THROUGHPUT_DROP) {
            sentences.add(String.format(
                    Locale.ROOT,
                    "Throughput was %.0f %% lower in the last tenth of the run than in the first.",
                    100 * degradation.throughputShare()));
        }
    }

    private void addRatios(List<String> sentences) {
        Double throughput = ratioOf("operationsPerSecond");
        Double median = ratioOf("latencyP50Millis");
        Double tail = ratioOf("latencyP99Millis");
        if (throughput != null) {
            sentences.add(String.format(
                    Locale.ROOT,
                    "Real %s reached %.2f times the throughput that virtual time predicts%s.",
                    real.ranOnProcesses() ? "processes" : "threads",
                    throughput,
                    median == null || tail == null
                            ? "; unanswered requests prevent a comparison of latency"
                            : String.format(
                                    Locale.ROOT,
                                    ", at %.2f times its median latency and %.2f times its 99th percentile",
                                    median,
                                    tail)));
        }
        Double measuredMicros = realCpuMicros();
        Double modeledMicros = modeledCpuMicros();
        if (!real.ranOnProcesses() && measuredMicros != null && modeledMicros != null && modeledMicros > 0) {
            sentences.add(String.format(
                    Locale.ROOT,
                    "The replicas used %.1f us of CPU per operation in total; the cost model predicts %.1f us.",
                    measuredMicros,
                    modeledMicros));
        }
    }

    static @Nullable Double runQueueWaitSeconds(ResourceUse use) {
        Long nanos = use.contendedNanos();
        return nanos == null ? null : nanos / NANOS_PER_SECOND;
    }

    private void addCompiler(List<String> sentences) {
        Double compiler = compilerMicros();
        Double all = processMicros();
        if (compiler != null && all != null && compiler > MAX_JIT_FRACTION * all) {
            sentences.add(String.format(
                    Locale.ROOT,
                    "JIT compilation took %.0f %% of the CPU time during the measurement. Use a longer run or warm-up for steady-state results.",
                    100 * compiler / all));
        }
    }

    void addMachine(List<String> sentences) {
        if (use == null) {
            return;
        }
        Long processNanos = use.processCpuNanos();
        int cores = Runtime.getRuntime().availableProcessors();
        if (processNanos != null && processNanos > BUSY_UTILIZATION * cores * use.measuredNanos()) {
            sentences.add("The machine was busy: " + cores + " cores were shared by "
                    + virtual.nodeCpuSeconds().size()
                    + " replicas, their clients and the network."
                    + (real.ranOnProcesses() ? "" : " 'lockstep predict' takes that into account."));
        }
    }

    private static @Nullable Double availabilityPercent(Map<String, Number> metrics) {
        Number fraction = metrics.get(Availability.FRACTION);
        return fraction == null ? null : 100 * fraction.doubleValue();
    }

    private void addMetric(TextTable table, String label, String name) {
        add(table, label, realValues.get(name), virtualValues.get(name));
    }

    private void add(TextTable table, String name, @Nullable Number measured, @Nullable Number predicted) {
        Double ratio = runQueueWaitSeconds != null ? null : ratio(measured, predicted);
        table.row(name, text(measured), text(predicted), text(ratio));
    }

    static String text(@Nullable Number metric) {
        return metric == null
                ? ""
                : (metric instanceof LowerBound ? ReportNumbers.ABOVE : "")
                        + ReportNumbers.hundredths(metric.doubleValue());
    }

    private @Nullable Double ratioOf(String metric) {
        return ratio(realValues.get(metric), virtualValues.get(metric));
    }

    /** Returns a quotient, or null unless both values are exact. */
    static @Nullable Double ratio(@Nullable Number value, @Nullable Number reference) {
        if (value == null || reference == null || value instanceof LowerBound || reference instanceof LowerBound) {
            return null;
        }
        return reference.doubleValue() <= 0 ? null : value.doubleValue() / reference.doubleValue();
    }

    private long measured() {
        return real.operations().succeeded();
    }

    static @Nullable Double messagesPerOperation(RunResult result) {
        return perOperation(messages(result.messages()), all(result.succeededPerSecond()));
    }

    @Nullable
    Double realCpuMicros() {
        return resources.get(ResourceValues.REPLICAS_CPU);
    }

    @Nullable
    Double modeledCpuMicros() {
        double seconds = virtual.nodeCpuSeconds().stream()
                .mapToDouble(Double::doubleValue)
                .sum();
        return perOperation(seconds * MICROS_PER_SECOND, all(virtual.succeededPerSecond()));
    }

    private @Nullable Double processMicros() {
        Long nanos = use == null ? null : use.processCpuNanos();
        return nanos == null ? null : nanos / NANOS_PER_MICRO;
    }

    private @Nullable Double compilerMicros() {
        Long nanos = use == null ? null : use.system().compilerNanos();
        return nanos == null ? null : nanos / NANOS_PER_MICRO;
    }

    private @Nullable Double simulatorCpuMicros() {
        return perOperation(virtual.cpuSeconds() * MICROS_PER_SECOND, all(virtual.succeededPerSecond()));
    }

    private @Nullable Double simulatorBytes() {
        Long bytes = prediction.allocatedBytes();
        return bytes == null ? null : perOperation(bytes.doubleValue(), all(virtual.succeededPerSecond()));
    }

    private static double messages(Map<String, TrafficByKind> byKind) {
        return byKind.values().stream().mapToLong(TrafficByKind::messages).sum();
    }

    private static long all(List<Long> succeededPerSecond) {
        return succeededPerSecond.stream().mapToLong(Long::longValue).sum();
    }

    private static @Nullable Double perOperation(@Nullable Double total, long operations) {
        return total == null || operations == 0 ? null : total / operations;
    }
}
