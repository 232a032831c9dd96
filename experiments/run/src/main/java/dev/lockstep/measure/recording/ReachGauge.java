package dev.lockstep.measure.recording;

import dev.lockstep.host.Observer;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.SpreadMeasure;
import java.util.List;
import java.util.OptionalDouble;

/**
 * Follows the share of the nodes that items have reached, for a recorder.
 *
 * @param observer receives the events of all groups, and passes them to {@code groups}
 */
@Internal
public record ReachGauge(Observer observer, List<SpreadMeasure> groups) {
    /** The gauge of a protocol that spreads no items. */
    public static final ReachGauge NONE = new ReachGauge((timeNanos, node, event) -> {}, List.of());

    /** Returns the mean over the groups that have had an item. */
    public OptionalDouble share() {
        return groups.stream()
                .mapToDouble(SpreadMeasure::reachedShare)
                .filter(Double::isFinite)
                .average();
    }

    /** Passes on the pairs that are still pending, and returns whether a backlog makes all times lower bounds. */
    public boolean endPairs(long endNanos) {
        boolean hasBacklog = false;
        for (SpreadMeasure group : groups) {
            hasBacklog |= group.endPairs(endNanos);
        }
        return hasBacklog;
    }
}
