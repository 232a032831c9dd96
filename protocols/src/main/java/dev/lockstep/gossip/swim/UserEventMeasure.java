package dev.lockstep.gossip.swim;

import dev.lockstep.gossip.swim.UserEvent.Source;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Measure;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The time until a user event has reached all members: those that were up when it was accepted, except any that have since
 * crashed or left. Percentiles are Kaplan-Meier estimates, so an event that is incomplete at the end counts as taking longer
 * than its age. Omitting it would hide the tail.
 */
final class UserEventMeasure implements Measure {

    private static final double NANOS_PER_SECOND = 1e9;
    private static final double ROUNDING_ERROR = 1e-9;

    private final BitSet members = new BitSet();
    private final Map<Long, Spread> events = new LinkedHashMap<>();

    private static final class Spread {

        private final long startNanos;
        private final BitSet missing;
        private long lastNanos;
        private boolean isRepaired;

        Spread(long startNanos, BitSet members) {
            this.startNanos = startNanos;
            this.missing = (BitSet) members.clone();
            this.lastNanos = startNanos;
        }

        boolean isComplete() {
            return missing.isEmpty();
        }

        /** A lower bound if the event is incomplete. */
        long nanos(long endNanos) {
            return (isComplete() ? lastNanos : endNanos) - startNanos;
        }
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof UserEvent.Delivered delivered) {
            deliver(timeNanos, node, delivered);
        } else if (event instanceof SwimEvent.Joined) {
            members.set(node);
        } else if ((event instanceof SwimEvent.Departed || event instanceof NodeLifecycle.Crashed)
                && members.get(node)) {
            members.clear(node);
            events.values().forEach(spread -> spread.missing.clear(node));
        }
    }

    private void deliver(long timeNanos, int node, UserEvent.Delivered delivered) {
        Spread spread = events.computeIfAbsent(delivered.item(), item -> new Spread(timeNanos, members));
        if (spread.missing.get(node)) {
            spread.missing.clear(node);
            spread.lastNanos = timeNanos;
            spread.isRepaired |= delivered.source() == Source.SYNC;
        }
    }

    @Override
    public void report(long endNanos, Report report) {
        List<Spread> sorted = new ArrayList<>(events.values());
        sorted.sort(Comparator.<Spread>comparingLong(spread -> spread.nanos(endNanos))
                .thenComparing(spread -> !spread.isComplete()));
        report.put("userEvents", sorted.size());
        if (sorted.isEmpty()) {
            return;
        }
        double incomplete =
                (double) sorted.stream().filter(spread -> !spread.isComplete()).count();
        double repaired =
                (double) sorted.stream().filter(spread -> spread.isRepaired).count();
        report.putRatio("userEventsIncomplete", incomplete, sorted.size());
        report.putRatio("userEventsRepaired", repaired, sorted.size());
        report.put("userEventMedianSeconds", quantileSeconds(sorted, 0.5, endNanos));
        report.put("userEventP99Seconds", quantileSeconds(sorted, 0.99, endNanos));
    }

    /** NaN if too many events are incomplete, which also keeps other groups from supplying a value. */
    private static double quantileSeconds(List<Spread> sorted, double quantile, long endNanos) {
        double survival = 1;
        int atRisk = sorted.size();
        for (Spread spread : sorted) {
            if (spread.isComplete()) {
                survival *= (atRisk - 1.0) / atRisk;
                if (survival <= 1 - quantile + ROUNDING_ERROR) {
                    return spread.nanos(endNanos) / NANOS_PER_SECOND;
                }
            }
            atRisk--;
        }
        return Double.NaN;
    }
}
