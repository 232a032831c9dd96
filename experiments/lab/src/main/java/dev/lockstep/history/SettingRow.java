package dev.lockstep.history;

import dev.lockstep.node.Internal;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The runs of a session that differ in their seeds only: a cell of a sweep, a case of a suite, a probe of a search. Figures are
 * means over those in which all checks held; null if none has the figure.
 *
 * @param scenarioHash names the setting
 * @param scenario name of the scenario
 * @param parameters what was set in it
 * @param runs how many there are
 * @param failed in how many a check failed
 * @param operationsPerSecond throughput
 * @param latencyP50Millis median of latency
 * @param latencyP99Millis its 99th percentile
 * @param availability fraction of the requests that succeeded within the deadline
 */
@Internal
public record SettingRow(
        String scenarioHash,
        String scenario,
        Map<String, String> parameters,
        long runs,
        long failed,
        @Nullable Double operationsPerSecond,
        @Nullable Double latencyP50Millis,
        @Nullable Double latencyP99Millis,
        @Nullable Double availability) {}
