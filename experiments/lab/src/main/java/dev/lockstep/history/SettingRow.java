package dev.lockstep.history;

import dev.lockstep.node.Internal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One configuration in a session: a group of runs that differ only in their seeds, such as a sweep cell, a benchmark
 * case or a search probe. Metrics are means over the runs, or null if one of them failed a check or has no value.
 *
 * @param scenarioHash the hash that identifies the configuration
 * @param scenario the scenario name
 * @param parameters the scenario overrides
 * @param runs the number of runs
 * @param failed the number of runs that failed a check
 * @param crossed the number of runs that are known to have crossed a threshold
 * @param operationsPerSecond the throughput
 * @param latencyP50Millis the median latency
 * @param latencyP99Millis the 99th percentile latency
 * @param availability the fraction of requests that succeeded within the deadline
 * @param lowerBounds the names of the metrics whose mean is only a lower bound
 */
@Internal
public record SettingRow(
        String scenarioHash,
        String scenario,
        Map<String, String> parameters,
        long runs,
        long failed,
        long crossed,
        @Nullable Double operationsPerSecond,
        @Nullable Double latencyP50Millis,
        @Nullable Double latencyP99Millis,
        @Nullable Double availability,
        List<String> lowerBounds) {}
