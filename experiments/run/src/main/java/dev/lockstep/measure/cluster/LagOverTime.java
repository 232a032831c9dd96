package dev.lockstep.measure.cluster;

import dev.lockstep.node.Internal;
import java.util.List;
import java.util.Map;

/**
 * The highest replica lag in each interval of a run, in log entries.
 *
 * @param series the values by label: one series for each replica of a small cluster, or else one for the worst replica.
 *     Empty if the protocol does not report what its replicas apply
 */
@Internal
public record LagOverTime(double intervalSeconds, Map<String, List<Long>> series) {

    public static final LagOverTime NONE = new LagOverTime(1, Map.of());
}
