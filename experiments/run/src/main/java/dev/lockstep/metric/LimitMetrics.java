package dev.lockstep.metric;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.measure.availability.Availability;
import dev.lockstep.network.Topology;
import dev.lockstep.node.Internal;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The metrics that depend on the failover limit or the outage limit. Up to revision 2 of {@code outageThresholdSeconds}, those limits
 * counted the bound of a link model, and the mean of any mesh. That gives other limits on few networks. So these metrics have kept their
 * own revisions, and an older value is redefined only if its limit was another.
 */
@Internal
public final class LimitMetrics {

    private static final int FORMER_REVISION = 2;

    private static final Set<String> OF_BOTH_LIMITS = Set.of(
            Availability.DOWNTIME,
            Availability.LONGEST,
            Availability.OUTAGES,
            Availability.INTERRUPTIONS,
            "downtimeSecondsP50",
            "downtimeSecondsP95",
            "outageMaxSeconds",
            "recoveryMaxSeconds");

    /** The outage limit decides which pending requests are overdue, and which successes end a wait. */
    private static final Pattern OF_OUTAGE_LIMIT =
            Pattern.compile("(latency|(read|write|steady)Latency)(Mean|Deviation|P\\d+|Max)Millis"
                    + "|(outlier|succeeded|failed|abandoned)Share|longest(Unserved|WithoutWrite)Seconds");

    private LimitMetrics() {}

    /** Returns the names of the metrics that describe interruptions, and so depend on the failover limit. */
    public static String[] ofInterruptions() {
        return OF_BOTH_LIMITS.stream().sorted().toArray(String[]::new);
    }

    /** Returns whether values with these revisions have the former limits. */
    public static boolean hasFormerLimits(Map<String, Integer> revisions) {
        return revisions.getOrDefault(Availability.THRESHOLD, 0) == FORMER_REVISION;
    }

    /** Returns whether the former limits of a stored scenario may differ from its current ones. */
    public static boolean mayHaveOtherLimits(JsonNode scenario) {
        JsonNode network = scenario.path("network");
        JsonNode topology = network.path("topology");
        return network.hasNonNull("model")
                || (topology.has("mesh")
                        && LockstepMapper.json().bind(topology, Topology.class) instanceof Topology.Mesh mesh
                        && mesh.hasLongTail());
    }

    /** Returns whether a metric depends on a limit in which two runs differ. Each function returns a run's value of a metric, or null. */
    public static boolean differInLimitOf(
            String metric, Function<String, @Nullable Double> first, Function<String, @Nullable Double> other) {
        Double firstSeconds = first.apply(Availability.THRESHOLD);
        Double otherSeconds = other.apply(Availability.THRESHOLD);
        if (firstSeconds == null || otherSeconds == null || firstSeconds.equals(otherSeconds)) {
            return false;
        }
        Double deadline = first.apply(Availability.DEADLINE);
        return OF_BOTH_LIMITS.contains(metric)
                || (OF_OUTAGE_LIMIT.matcher(metric).matches()
                        && (deadline == null || 2 * Math.max(firstSeconds, otherSeconds) > deadline));
    }
}
