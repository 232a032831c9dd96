package dev.lockstep.protocol;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;

/**
 * Times a group from the last heal until it has converged. Under load, replicas are never all equal, so they have converged when
 * each running one has everything that any had at the heal. The measure that owns the timer decides when that is.
 */
@Internal
public final class HealTimer {
    public static final Metric METRIC = Metric.seconds(
                    "convergenceAfterHealSeconds",
                    "Time from the end of the last fault until every running replica has everything that any had then.")
            .lowerIsBetter()
            .acrossGroups(Metric.Aggregation.MAX)
            .absentWhen("no fault ended, or the protocol does not report what replicas have");

    private static final double NANOS_PER_SECOND = 1e9;
    private static final long NEVER = -1;

    private long healNanos = NEVER;
    private long convergedNanos = NEVER;

    /** The end of a fault, for measures in modules that do not know faults. */
    @Internal
    public interface FaultEnd extends ProtocolEvent {

        /** Returns whether the fault acted on nodes or links, and not only on other faults. */
        @Internal
        boolean isHeal();
    }

    /** Starts the timer again if an event is a heal, and returns whether it is. A crash lasts until the node has restarted. */
    public boolean restartsAt(long timeNanos, ProtocolEvent event) {
        boolean isHeal = event instanceof NodeLifecycle.Started started
                ? started.restart()
                : event instanceof FaultEnd end && end.isHeal();
        if (isHeal) {
            healNanos = timeNanos;
            convergedNanos = NEVER;
        }
        return isHeal;
    }

    /** Returns whether there was a heal after which the replicas have not yet converged. */
    public boolean isRunning() {
        return healNanos != NEVER && convergedNanos == NEVER;
    }

    public void stop(long timeNanos) {
        convergedNanos = timeNanos;
    }

    /** Reports the time, which is a lower bound if the timer is still running. */
    public void report(long endNanos, Measure.Report report) {
        long nanos = (isRunning() ? endNanos : convergedNanos) - healNanos;
        report.putIf(healNanos != NEVER, METRIC.name(), LowerBound.when(isRunning(), nanos / NANOS_PER_SECOND));
    }
}
