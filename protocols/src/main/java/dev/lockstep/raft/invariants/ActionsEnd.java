package dev.lockstep.raft.invariants;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.Undecided;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.AdministrationEvent;
import dev.lockstep.protocol.AdministrativeAction;
import dev.lockstep.protocol.Synchrony;
import dev.lockstep.raft.Configuration;
import dev.lockstep.raft.RaftAction;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.raft.SnapshotOptions;
import java.time.Duration;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that every administrative action is completed or rejected once the faults have healed. Catching up a server
 * can take arbitrarily long, so the bound starts again at each sign of progress, and allows for the transfer of the
 * largest snapshot. The check requires pre-vote or stickiness, and no preloaded records.
 */
@Internal
public final class ActionsEnd implements Invariant {

    /** The name of the check. */
    public static final String NAME = "actions-end";

    private final StabilityTracker tracker;
    private final long boundNanos;
    private final long roundTripNanos;
    private final SnapshotOptions snapshots;
    private final int chunkBytes;
    private final Map<Integer, Pending> pending = new LinkedHashMap<>();
    private final BitSet down = new BitSet();
    private long progressNanos;
    private long snapshotNanos;
    private long ended;

    private record Pending(int client, AdministrativeAction action) {

        /** Returns whether the action makes a server a voter, which must catch up first. A new learner need not. */
        boolean waitsFor(int server) {
            return (action instanceof RaftAction.AddServer add && add.server() == server)
                    || (action instanceof RaftAction.ChangeVoters change
                            && change.voters().contains(server));
        }
    }

    /** Creates the check for one run, given the liveness bound of an operation. */
    public ActionsEnd(RaftOptions options, int servers, Configuration initial, Synchrony synchrony, Duration bound) {
        tracker = new StabilityTracker(options, servers, initial, synchrony);
        boundNanos = bound.toNanos();
        roundTripNanos = 2 * synchrony.hop().toNanos();
        snapshots = options.snapshots();
        chunkBytes = snapshots.pacedChunkBytes(options.heartbeatInterval());
        progressNanos = synchrony.since().toNanos();
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Examined examined() {
        return Examined.of(ended, "administrative actions").awaiting(!pending.isEmpty(), "an administrative action");
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(
                AdministrationEvent.class,
                NodeLifecycle.class,
                RaftEvent.Recovered.class,
                RaftEvent.RoleChanged.class,
                RaftEvent.ConfigurationUsed.class,
                RaftEvent.TransferStarted.class,
                RaftEvent.SnapshotTaken.class,
                RaftEvent.LogStored.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        checkDeadline(timeNanos);
        tracker.updateMembers(node, event);
        if (event instanceof AdministrationEvent.Requested requested && !down.get(node)) {
            pending.put(requested.requestId(), new Pending(node, requested.action()));
        } else if (event instanceof AdministrationEvent.Done || event instanceof AdministrationEvent.Refused) {
            pending.remove(((AdministrationEvent) event).requestId());
            ended++;
        } else if (event instanceof NodeLifecycle.Crashed) {
            down.set(node);
            pending.values().removeIf(action -> action.client == node);
        } else if (event instanceof NodeLifecycle.Started) {
            down.clear(node);
        } else if (event instanceof RaftEvent.SnapshotTaken snapshot) {
            snapshotNanos = Math.max(
                    snapshotNanos,
                    snapshot.sizeBytes() / chunkBytes * roundTripNanos + snapshots.throttleNanos(snapshot.sizeBytes()));
        }
        if (!pending.isEmpty() && isProgress(node, event)) {
            progressNanos = Math.max(progressNanos, timeNanos);
        }
    }

    private boolean isProgress(int node, ProtocolEvent event) {
        if (event instanceof RaftEvent.LogStored) {
            Configuration members = tracker.members();
            return members != null
                    && !RequiredQuorums.isVoter(members, node)
                    && pending.values().stream().anyMatch(request -> request.waitsFor(node));
        }
        return event instanceof AdministrationEvent
                || event instanceof RaftEvent.ConfigurationUsed
                || event instanceof RaftEvent.TransferStarted;
    }

    @Override
    public void finish(long endNanos) {
        checkDeadline(endNanos);
    }

    /** Overridden to declare that a run may end early: {@link #examined} reports the actions in progress. */
    @Override
    public List<Undecided> undecided() {
        return List.of();
    }

    private void checkDeadline(long nowNanos) {
        if (!pending.isEmpty() && nowNanos - progressNanos > boundNanos + snapshotNanos) {
            Pending oldest = pending.values().iterator().next();
            throw violation(oldest.action + " of client " + oldest.client
                            + " was neither completed nor rejected, though there was no fault or progress since "
                            + progressNanos / NANOS_PER_SECOND + " s")
                    .rule("action-overdue")
                    .nodes(oldest.client);
        }
    }
}
