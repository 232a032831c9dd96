package dev.lockstep.pbft.invariants;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.PbftOptions;
import dev.lockstep.pbft.Quorums;
import dev.lockstep.protocol.Cluster;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks that the view-change timeout doubles with each consecutive view change until a request executes (OSDI'99
 * §4.5.2); otherwise no view might last long enough. Only view changes caused by the replica's own timer count, not
 * those that it joins or starts after an invalid new-view message.
 */
public final class ViewChangeBackoff implements Invariant {

    /** The cap on the exponential backoff. */
    private static final int MAX_DOUBLINGS = 16;
    /** The maximum rate of a drifting clock, relative to virtual time. */
    private static final int MAX_CLOCK_RATE = 2;

    private final long timeoutNanos;
    private final int weak;
    private final ReplicaState[] replicas;
    private long viewChanges;

    /** Creates the check for one run. */
    public ViewChangeBackoff(PbftOptions options, Cluster cluster) {
        Quorums quorums = options.quorums(cluster.replicas());
        timeoutNanos = options.viewChangeTimeout().toNanos();
        weak = quorums.faulty() + 1;
        replicas = Stream.generate(() -> new ReplicaState(cluster.replicas()))
                .limit(cluster.replicas())
                .toArray(ReplicaState[]::new);
    }

    @Override
    public String name() {
        return "patience-doubles";
    }

    @Override
    public Examined examined() {
        return Examined.of(viewChanges, "repeated view changes");
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(
                PbftEvent.ViewChangeTaken.class,
                PbftEvent.ViewChangeStarted.class,
                PbftEvent.NewViewRefused.class,
                PbftEvent.Executed.class,
                PbftEvent.StateTransferred.class,
                PbftEvent.Recovered.class,
                NodeLifecycle.Compromised.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (node < 0 || node >= replicas.length) {
            return;
        }
        ReplicaState replica = replicas[node];
        if (event instanceof PbftEvent.ViewChangeTaken taken) {
            replica.requestedViews[taken.sender()] = taken.view();
        } else if (event instanceof PbftEvent.ViewChangeStarted started) {
            long minNanos = timeoutNanos << Math.clamp(replica.consecutiveTimeouts - 1, 0, MAX_DOUBLINGS);
            long waited = timeNanos - replica.lastNanos;
            boolean isOwnTimeout = replica.isOwnTimeout(started.view());
            viewChanges += replica.consecutiveTimeouts > 0 && isOwnTimeout ? 1 : 0;
            if (replica.consecutiveTimeouts > 0 && isOwnTimeout && MAX_CLOCK_RATE * waited < minNanos) {
                throw violation("replica " + node + " abandoned view " + (started.view() - 1) + " after "
                                + waited / NANOS_PER_SECOND + " s, but with " + replica.consecutiveTimeouts
                                + " views abandoned since its last execution it must wait "
                                + minNanos / NANOS_PER_SECOND
                                + " s")
                        .rule("timeout-too-short")
                        .nodes(node)
                        .term(started.view() - 1, started.view());
            }
            replica.consecutiveTimeouts += isOwnTimeout ? 1 : 0;
            replica.lastNanos = timeNanos;
            replica.rejectedNewView = false;
        } else if (event instanceof PbftEvent.NewViewRefused) {
            replica.rejectedNewView = true;
        } else if (event instanceof PbftEvent.Executed || event instanceof PbftEvent.StateTransferred) {
            replica.consecutiveTimeouts = 0;
        } else if (event instanceof PbftEvent.Recovered) {
            replica.consecutiveTimeouts = 0;
            Arrays.fill(replica.requestedViews, 0);
        } else if (event instanceof NodeLifecycle.Compromised) {
            replica.isByzantine = true;
        }
    }

    /** The observed state of one replica. */
    private final class ReplicaState {

        /** The view in the latest view-change message that this replica received from each peer. */
        private final long[] requestedViews;

        private int consecutiveTimeouts;
        private long lastNanos;
        private boolean rejectedNewView;
        private boolean isByzantine;

        ReplicaState(int replicas) {
            requestedViews = new long[replicas];
        }

        /** Returns whether only the replica's own timer can have triggered a view change to the given view. */
        boolean isOwnTimeout(long view) {
            return !isByzantine
                    && !rejectedNewView
                    && Arrays.stream(requestedViews)
                                    .filter(other -> other >= view)
                                    .count()
                            < weak;
        }
    }
}
