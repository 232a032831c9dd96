package dev.lockstep.sweep;

import com.google.common.collect.ImmutableMap;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.RunResult;
import java.util.List;
import java.util.Map;

/**
 * The names and values of the protocol-independent metrics. {@link MetricRegistry} describes these and the
 * protocol-specific metrics.
 */
public final class RunFigures {

    /** Successful operations per virtual second. */
    public static final String OPERATIONS_PER_SECOND = "operationsPerSecond";
    /** Median latency. */
    public static final String LATENCY_P50 = "latencyP50Millis";
    /** 99th-percentile latency. */
    public static final String LATENCY_P99 = "latencyP99Millis";

    /** Median latency after the warm-up. */
    public static final String STEADY_P50 = "steadyLatencyP50Millis";
    /** 99th-percentile latency after the warm-up. */
    public static final String STEADY_P99 = "steadyLatencyP99Millis";
    /** Sustained throughput: the rate of successful operations reached in 80% of the one-second intervals. */
    public static final String OPERATIONS_PER_SECOND_HELD = "operationsPerSecondHeld";
    /** The coefficient of variation of the per-second throughput. */
    public static final String THROUGHPUT_VARIATION = "throughputVariation";
    /** The fraction of invoked operations that succeeded. */
    public static final String SUCCEEDED_SHARE = "succeededShare";
    /** The CPU utilization of the busiest replica. */
    public static final String CPU_MAX = "cpuMaxShare";
    /** The NIC transmit utilization of the busiest replica. */
    public static final String CARD_MAX = "networkCardMaxShare";
    /** The disk write utilization of the busiest replica. */
    public static final String DISK_MAX = "diskMaxShare";

    /** Messages sent per successful operation. */
    public static final String MESSAGES_PER_OPERATION = "messagesPerOperation";
    /** Bytes sent per successful operation. */
    public static final String BYTES_PER_OPERATION = "bytesPerOperation";

    /** The names of the protocol-independent metrics, in display order. */
    public static final List<String> COMMON = MetricRegistry.common().names();

    /** The names of resources, by the metric of their utilization. */
    @Internal
    public static final Map<String, String> RESOURCES =
            ImmutableMap.of(CPU_MAX, "CPU", CARD_MAX, "NIC", DISK_MAX, "disk");

    private RunFigures() {}

    /** Returns the metrics of a run by name. A metric that was not measured has no entry. */
    public static Map<String, Number> of(RunResult result) {
        return MetricValues.of(result);
    }
}
