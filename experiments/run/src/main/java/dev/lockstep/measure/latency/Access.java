package dev.lockstep.measure.latency;

import dev.lockstep.measure.OperationSummary;
import dev.lockstep.node.Internal;
import java.util.Locale;

/** Whether a request is read-only. Each kind has its own latency metrics. */
@Internal
public enum Access {
    READ,
    WRITE;

    public static Access of(OperationSummary operation) {
        return operation.isReadOnly ? READ : WRITE;
    }

    /** Returns whether a metric is a statistic of the latency of reads or of writes. */
    public static boolean isLatencyMetric(String name) {
        return name.matches("(read|write)Latency(Mean|Deviation|P\\d+|Max)Millis");
    }

    /** Returns {@code read} or {@code write}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the name of a statistic of these requests, such as {@code readLatencyP99Millis}. */
    public String metric(LatencyStatistic statistic) {
        return statistic.metric().replace("latency", word() + "Latency");
    }
}
