package dev.lockstep.scenario.checks;

import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.data.DurationText;
import dev.lockstep.host.Observer;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.network.ModeledNetwork;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Synchrony;
import java.time.Duration;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Detects queues that exceed {@code checks.synchronousHop}. A protocol's liveness bounds assume that hop, so a bound that is
 * missed while an inbox, disk or NIC is overloaded is undecided instead of failed.
 */
final class SynchronyMonitor implements Observer {

    /** Larger clusters are sampled less often than once per hop, which keeps the cost independent of their size. */
    private static final int REPLICAS_PER_HOP = 16;

    /** A NIC that is this busy drops messages, however short its queue is. */
    private static final double SATURATED = 0.95;

    private final Synchrony synchrony;
    private final long hopNanos;
    private final long boundNanos;
    private final long intervalNanos;
    private final ModeledNetwork network;
    private final Queues[] replicas;
    private @Nullable Simulation simulation;
    private long sampledNanos;
    private long overloadedNanos = -1;
    private int overloadedNode;

    /**
     * Creates a monitor for one run.
     *
     * @param bound the longest of the protocol's bounds
     */
    SynchronyMonitor(Synchrony synchrony, Duration bound, int replicas, ModeledNetwork network) {
        this.synchrony = synchrony;
        this.hopNanos = synchrony.hop().toNanos();
        this.boundNanos = bound.toNanos();
        this.intervalNanos = hopNanos * Math.max(1, replicas / REPLICAS_PER_HOP);
        this.network = network;
        this.replicas = IntStream.range(0, replicas).mapToObj(Queues::new).toArray(Queues[]::new);
    }

    /** Starts to watch a simulation. Without one, as on real threads, no overload is detected. */
    void watch(Simulation watched) {
        this.simulation = watched;
    }

    /** Wraps a check so that it is undecided instead of failed if overload explains its violation. */
    Invariant guard(Invariant check) {
        return new Guarded(check);
    }

    /** Like {@link #guard}, for a bound so tight that a violation is also undecided if the queues cannot be watched. */
    Invariant guardTightBound(Invariant check) {
        return guard(new InterceptingCheck(check) {
            @Override
            Undecided intercept(InvariantViolation violation, long nowNanos) {
                if (simulation != null) {
                    throw violation;
                }
                return new Undecided(
                        name(),
                        "the period since " + DurationText.formatNanos(nowNanos),
                        0,
                        "real threads may exceed checks.synchronousHop: " + violation.detail());
            }
        });
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        sample(timeNanos);
    }

    private void sample(long nowNanos) {
        long elapsedNanos = nowNanos - sampledNanos;
        if (simulation == null || elapsedNanos < intervalNanos) {
            return;
        }
        sampledNanos = nowNanos;
        for (int node = 0; node < replicas.length; node++) {
            if (replicas[node].exceedHop(simulation, node, elapsedNanos)) {
                overloadedNanos = nowNanos;
                overloadedNode = node;
            }
        }
    }

    /**
     * Returns whether overload explains a violation. The bounds allow for the backlog that faults leave, so only
     * overload in the second half of the allowed time counts.
     */
    private boolean explainsViolationAt(long nowNanos) {
        sample(nowNanos);
        long allowedNanos = Math.min(boundNanos, nowNanos - synchrony.since().toNanos());
        return overloadedNanos >= nowNanos - allowedNanos / 2;
    }

    /** The counters of one replica at the last sample. */
    private final class Queues {
        private long inboxNanos;
        private int departures;
        private long diskNanos;
        private long syncs;
        private long sharedSyncNanos;
        private long diskBacklogNanos;
        private final long[] networkNanos;
        private final long[] networkBacklogNanos;

        Queues(int node) {
            networkNanos = new long[network.queueWorkNanos(node, true).length];
            networkBacklogNanos = new long[networkNanos.length];
        }

        boolean exceedHop(Simulation host, int node, long elapsedNanos) {
            long waited = host.inboxNanos(node) - inboxNanos;
            int departed = host.hooks().inboxDepartures(node) - departures;
            long written = host.diskNanos(node) - diskNanos;
            inboxNanos += waited;
            departures += departed;
            diskNanos += written;
            // disks and NICs count work when they accept it, which gives their backlog by Lindley's recursion
            diskBacklogNanos = Math.max(0, diskBacklogNanos + written - elapsedNanos);
            diskBacklogNanos = Math.max(diskBacklogNanos, meanSharedSyncNanos(host, node));
            double[] work = network.queueWorkNanos(node, true);
            long longestBacklogNanos = 0;
            boolean isSaturated = false;
            for (int queue = 0; queue < work.length; queue++) {
                long accepted = (long) work[queue] - networkNanos[queue];
                networkNanos[queue] += accepted;
                networkBacklogNanos[queue] = Math.max(0, networkBacklogNanos[queue] + accepted - elapsedNanos);
                longestBacklogNanos = Math.max(longestBacklogNanos, networkBacklogNanos[queue]);
                isSaturated |= accepted > SATURATED * elapsedNanos;
            }
            // the mean wait in the inbox, by Little's law
            return waited / Math.max(1, departed) + diskBacklogNanos + longestBacklogNanos > hopNanos || isSaturated;
        }

        /** Returns the mean latency of the syncs since the last sample, if they queue behind those of other nodes. */
        private long meanSharedSyncNanos(Simulation host, int node) {
            long latency = host.hooks().sharedSyncNanos(node) - sharedSyncNanos;
            long started = host.hooks().syncs(node) - syncs;
            sharedSyncNanos += latency;
            syncs += started;
            return latency / Math.max(1, started);
        }
    }

    private final class Guarded extends InterceptingCheck {

        Guarded(Invariant check) {
            super(check);
        }

        /** Returns false, because {@link #intercept} reads the queues of the simulation. */
        @Override
        public boolean isDeferrable() {
            return false;
        }

        @Override
        Undecided intercept(InvariantViolation violation, long nowNanos) {
            if (!explainsViolationAt(nowNanos)) {
                throw violation;
            }
            return new Undecided(
                    name(),
                    "the period since " + DurationText.formatNanos(nowNanos),
                    0,
                    "a bound was missed, but node " + overloadedNode + " was overloaded at "
                            + DurationText.formatNanos(overloadedNanos) + ": its queues exceeded checks.synchronousHop="
                            + DurationText.format(synchrony.hop()));
        }
    }
}
