package dev.lockstep.sweep;

import dev.lockstep.measure.LatencySummary;
import dev.lockstep.measure.OperationCounts;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.RunResult;
import java.util.List;
import java.util.Map;

/** Names and values of the common metrics. {@link MetricRegistry} describes them, and those of protocols. */
public final class RunFigures {

    /** Successful operations per virtual second. */
    public static final String OPERATIONS_PER_SECOND = "operationsPerSecond";
    /** Median of the latency. */
    public static final String LATENCY_P50 = "latencyP50Millis";
    /** 99th percentile of the latency. */
    public static final String LATENCY_P99 = "latencyP99Millis";

    /** Median of the latency after the warm-up. */
    public static final String STEADY_P50 = "steadyLatencyP50Millis";
    /** 99th percentile of the latency after the warm-up. */
    public static final String STEADY_P99 = "steadyLatencyP99Millis";
    /** Successful operations per second that were reached in 80 % of the seconds. */
    public static final String OPERATIONS_PER_SECOND_HELD = "operationsPerSecondHeld";
    /** Standard deviation of the throughput from second to second, divided by its mean. */
    public static final String THROUGHPUT_VARIATION = "throughputVariation";
    /** Part of the operations invoked that succeeded. */
    public static final String SUCCEEDED_SHARE = "succeededShare";
    /** Part of the time in which the CPU of the busiest replica worked. */
    public static final String CPU_MAX = "cpuMaxShare";
    /** Part of the time in which the network card of the busiest replica sent. */
    public static final String CARD_MAX = "networkCardMaxShare";
    /** Part of the time in which the disk of the busiest replica wrote. */
    public static final String DISK_MAX = "diskMaxShare";

    /** Messages that were sent, divided by the operations that succeeded. */
    public static final String MESSAGES_PER_OPERATION = "messagesPerOperation";
    /** Bytes that were sent, divided by the operations that succeeded. */
    public static final String BYTES_PER_OPERATION = "bytesPerOperation";
    /** Part of the successful operations that took more than ten times the median. */
    public static final String OUTLIER_SHARE = "outlierShare";
    /** By which part throughput was lower in the last tenth of a steady load than in the first. */
    public static final String THROUGHPUT_DEGRADATION = "throughputDegradationShare";
    /** By which part mean latency was higher in the last tenth of a steady load than in the first. */
    public static final String LATENCY_DEGRADATION = "latencyDegradationShare";

    /** The names of the metrics of every protocol, in the order of tables. */
    public static final List<String> COMMON = MetricRegistry.common().names();

    private RunFigures() {}

    /**
     * Whether a metric is registered as better when higher. False does not imply that lower is better: see
     * {@link Metric#direction}.
     */
    public static boolean isBetterHigh(String figure) {
        return MetricRegistry.describe(figure).direction() == Metric.Direction.HIGHER;
    }

    /** The values of a run by name. A metric that was not measured has no entry. */
    public static Map<String, Number> of(RunResult result) {
        return MetricValues.of(result);
    }

    /** The latency metrics; none if no operation succeeded. */
    public static Map<String, Number> of(LatencySummary latency) {
        return MetricValues.of(latency);
    }

    /** The number of operations with each outcome. */
    public static Map<String, Number> of(OperationCounts operations) {
        return MetricValues.of(operations);
    }
}
