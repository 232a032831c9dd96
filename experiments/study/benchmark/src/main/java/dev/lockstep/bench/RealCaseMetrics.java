package dev.lockstep.bench;

import dev.lockstep.metric.ResourceMetrics;
import dev.lockstep.scenario.real.ResourceValues;
import java.util.List;

/** The metrics that a baseline compares for a case on real threads or processes, unless the user selects others. */
final class RealCaseMetrics {
    private static final List<String> GATED = List.of(
            "operationsPerSecond",
            "latencyP50Millis",
            ResourceValues.REPLICAS_CPU,
            ResourceValues.REPLICAS_ALLOCATED,
            ResourceValues.HEAP_PER_REPLICA,
            ResourceValues.LIVE_HEAP,
            ResourceValues.THREADS);

    /** The JIT compiler and the moment of a collection decide these, so a few runs rarely resolve them. */
    private static final List<String> LISTED =
            List.of(ResourceValues.CPU, ResourceValues.ALLOCATED, ResourceValues.LONGEST_PAUSE);

    private RealCaseMetrics() {}

    static boolean isGatedByDefault(String metric) {
        return GATED.contains(metric) || ResourceMetrics.errorOf(metric).isPresent();
    }

    static boolean isCompared(String metric) {
        return isGatedByDefault(metric) || LISTED.contains(metric);
    }
}
