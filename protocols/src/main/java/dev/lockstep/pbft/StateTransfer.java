package dev.lockstep.pbft;

import static dev.lockstep.node.NodeAssertions.checkBelow;
import static dev.lockstep.node.NodeAssertions.checkEqual;

import dev.lockstep.node.CpuWork;
import dev.lockstep.node.NodeContext;
import dev.lockstep.pbft.OrderingMessage.Checkpoint;
import dev.lockstep.pbft.StateMessage.Data;
import dev.lockstep.pbft.ViewMessage.Held;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Brings a replica that has fallen too far behind, or lost its disk, up to a checkpoint (OSDI'99 §4.3, thesis §5.3).
 * The checkpoint's digest comes from a weak certificate or a view change, and {@link PartitionFetcher} fetches its contents.
 * The replica installs the state only when it is complete, and obtains later batches through retransmission.
 *
 * <p>Peers discard a checkpoint when a later one becomes stable, which then becomes the target. The partitions already
 * fetched are retained, including across view changes.
 */
final class StateTransfer {

    private final Replica replica;
    private final Checkpoints checkpoints;
    private final Execution execution;
    private @Nullable Target target;
    private @Nullable PartitionFetcher fetcher;
    /** Whether this replica has lost the initial records, so that its first transfer cannot reuse them. */
    private final boolean lacksRecords;
    /** The number of partitions fetched when this replica last stalled for a status interval. */
    private int partsWhenStalled;
    /** The number of partitions fetched when the view-change timer last expired. */
    private int partsWhenExpired;

    StateTransfer(Replica replica, Checkpoints checkpoints, Execution execution, boolean lacksRecords) {
        this.lacksRecords = lacksRecords;
        this.replica = replica;
        this.checkpoints = checkpoints;
        this.execution = execution;
    }

    /** Returns whether a state transfer is in progress. */
    boolean isInProgress() {
        return target != null;
    }

    /** Fetches the starting checkpoint of a new view, which this replica lacks. */
    void fetchStable(NodeContext context, Held stable, List<Checkpoint> proof) {
        setTarget(context, new Target(stable, true, proof));
    }

    /** Fetches the latest known checkpoint ahead of this stalled replica, unless a transfer is making progress. */
    void fetchIfBehind(NodeContext context) {
        if (parts() == partsWhenStalled) {
            fetchLatest(context);
        }
        partsWhenStalled = parts();
    }

    /**
     * Returns whether to ignore an expiry of the view-change timer because the transfer has progressed since the
     * previous one. The awaited request may be part of the fetched state, so the expiry is no evidence against the
     * primary.
     */
    boolean delaysViewChange() {
        boolean delays = parts() > partsWhenExpired;
        partsWhenExpired = parts();
        return delays;
    }

    /**
     * Starts a transfer if a known checkpoint is above the highest sequence number that the log can reach. That is the
     * high watermark, except after a restart: peers may have discarded any batch that was missed.
     */
    void fetchIfAbove(NodeContext context, long reachable) {
        Held latest = checkpoints.latestKnown();
        if (target == null && latest != null && latest.sequence() > reachable) {
            fetchLatest(context);
        }
    }

    /** Handles the expiry of the fetch timer. */
    void onTimeout(NodeContext context) {
        if (isNeeded() && fetcher != null) {
            fetcher.onTimeout(context);
        }
    }

    /** Handles a response to a fetch. Returns whether it completed the transfer and the state was installed. */
    boolean onResponse(NodeContext context, int from, StateMessage response) {
        PartitionFetcher current = fetcher;
        Target wanted = target;
        if (wanted == null
                || current == null
                || !isNeeded()
                || response.sequence() != wanted.checkpoint.sequence()
                || !replica.authentication.acceptsDirect(context, from, response)) {
            return false;
        }
        if (response instanceof Data data) {
            context.charge(CpuWork.SNAPSHOT_KIB, data.content().kibibytes());
        }
        current.onResponse(context, from, response);
        if (current.isComplete()) {
            stop();
            install(context, wanted, current);
            return true;
        }
        if (current.isTargetUnavailable()) {
            fetchLatest(context);
        }
        return false;
    }

    private void install(NodeContext context, Target wanted, PartitionFetcher done) {
        ServiceState state = done.complete();
        context.sometimes(done.invalidResponses() > 0, "a state transfer completes despite corrupted parts");
        checkBelow(replica.executed, state.sequence(), "a state transfer undoes no executed batch");
        checkEqual(state.digest(), wanted.checkpoint.digest(), "a transferred state matches its checkpoint");
        execution.restore(state);
        context.emit(new PbftEvent.StateTransferred(
                state.sequence(),
                state.digest(),
                state.sizeBytes(),
                done.parts(),
                done.bytes(),
                done.invalidResponses()));
        checkpoints.transferred(context, state, done.bytes());
        if (wanted.isStable) {
            checkpoints.learnStable(context, state.sequence(), state.digest(), wanted.proof);
        }
    }

    private void fetchLatest(NodeContext context) {
        Held latest = checkpoints.latestKnown();
        Target current = target;
        if (latest != null && (current == null || current.checkpoint.sequence() < latest.sequence())) {
            setTarget(context, new Target(latest, false, List.of()));
        }
    }

    private void setTarget(NodeContext context, Target next) {
        Target before = target;
        target = next;
        if (!isNeeded() || (before != null && before.checkpoint.equals(next.checkpoint))) {
            return;
        }
        PartitionFetcher current = fetcher;
        if (current == null) {
            ServiceState own = execution.state();
            current = new PartitionFetcher(replica, lacksRecords && replica.executed == 0 ? own.emptied() : own);
            fetcher = current;
        }
        context.emit(new PromiseEvent.FetchStarted(next.checkpoint.sequence(), next.checkpoint.digest()));
        current.setTarget(context, next.checkpoint);
    }

    /** Returns whether a target is still ahead of this replica. Cancels the transfer if execution has caught up. */
    private boolean isNeeded() {
        Target current = target;
        if (current != null && current.checkpoint.sequence() <= replica.executed) {
            stop();
        }
        return target != null;
    }

    private int parts() {
        return fetcher == null ? 0 : fetcher.parts();
    }

    private void stop() {
        target = null;
        fetcher = null;
        partsWhenStalled = 0;
        partsWhenExpired = 0;
    }

    /**
     * The checkpoint to fetch.
     *
     * @param isStable whether a view change proved the checkpoint stable
     * @param proof the proof of stability; empty unless messages are signed
     */
    private record Target(Held checkpoint, boolean isStable, List<Checkpoint> proof) {}
}
