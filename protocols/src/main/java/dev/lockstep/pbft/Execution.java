package dev.lockstep.pbft;

import static dev.lockstep.node.NodeAssertions.check;
import static dev.lockstep.node.NodeAssertions.checkEqual;
import static dev.lockstep.node.NodeAssertions.checkNot;

import dev.lockstep.node.CpuWork;
import dev.lockstep.node.NodeContext;
import dev.lockstep.pbft.ClientMessage.Request;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.statemachine.KeyValueStore;
import dev.lockstep.statemachine.MachineState;
import dev.lockstep.statemachine.OutcomeDigest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Executes committed batches in sequence number order (OSDI'99 §4.2). With tentative execution (thesis §5.1.2), it also
 * executes at most one prepared batch beyond them, which can be rolled back.
 */
final class Execution {

    private final Replica replica;
    private final KeyValueStore machine;
    private final ClientTable table;
    private final RequestPool pool;
    private final ReplySender replies;
    private final boolean tentativeEnabled;
    private @Nullable Tentative tentative;
    /** The highest sequence number for which this replica may have replied, even before a crash or a rollback. */
    private long repliedUpTo;

    Execution(Replica replica, KeyValueStore machine, ClientTable table, RequestPool pool, ReplySender replies) {
        this.replica = replica;
        this.machine = machine;
        this.table = table;
        this.pool = pool;
        this.replies = replies;
        tentativeEnabled = replica.options.optimizations().tentative();
    }

    /** Returns whether the state reflects an uncommitted batch. */
    boolean isTentative() {
        return tentative != null;
    }

    /**
     * Returns whether read-only requests may execute. The state must be committed and must reflect every reply that
     * this replica has ever sent: the reply quorums of a write and a later read intersect in a correct replica, which
     * must still reflect the write.
     */
    boolean isReadable() {
        return tentative == null && replica.executed >= repliedUpTo;
    }

    /** Records that this replica may have sent replies for batches up to the given sequence number. */
    void markReplied(long sequence) {
        repliedUpTo = Math.max(repliedUpTo, sequence);
    }

    /** Reports the batch that reads wait for. Proactive recovery may discard the records from which it follows. */
    void reportReadBarrier(NodeContext context) {
        if (!replica.options.recovery().isOn()) {
            context.emit(new PromiseEvent.ReadsBlocked(Math.max(repliedUpTo, replica.executed)));
        }
    }

    /** Called when the view changes. A cached tentative reply would otherwise count as a reply of the new view. */
    void checkRolledBack() {
        check(!isTentative(), "no tentative batch outlives its view");
    }

    /** Returns a snapshot of the state. It is valid as a checkpoint only if no batch is tentative. */
    ServiceState state() {
        return new ServiceState(replica.executed, machine.snapshot(), table.snapshot());
    }

    /** Replaces the state with that of a checkpoint. */
    void restore(ServiceState state) {
        tentative = null;
        machine.restore(state.machine());
        table.restore(state.answered());
        replica.incarnations.restore(table, replica.lanes);
        pool.executed(table);
        replica.executed = state.sequence();
    }

    /**
     * Executes the next batch if it is committed and its requests are known. Returns whether it was executed.
     *
     * @param slot the slot that follows the last executed one
     */
    boolean executeNext(NodeContext context, Slot slot) {
        Batch batch = slot.decided();
        if (batch == null) {
            return false;
        }
        checkEqual(slot.sequence, replica.executed + 1, "batches are executed in order, each once");
        if (slot.stage == Slot.Stage.COMMITTED) {
            checkDurablyPrepared(slot);
        }
        long[] outcomes = confirmed(batch.digest());
        if (outcomes == null) {
            rollBack(context);
            outcomes = apply(context, batch, false, null);
        }
        replica.executed = slot.sequence;
        slot.settle(batch);
        checkNot(isTentative(), "executing a batch confirms or rolls back the tentative one");
        for (int i = 0; i < batch.size(); i++) {
            Request request = batch.request(i);
            if (replica.lanes.contains(request.client(), request.lane())) {
                pool.executed(replica.lanes.index(request.client(), request.lane()), request.timestamp());
            }
        }
        context.emit(new PbftEvent.Executed(slot.sequence, batch, outcomes));
        return true;
    }

    /** Tentatively executes a durably prepared batch if all earlier batches have committed and executed. */
    void executeTentatively(NodeContext context, Slot slot) {
        Batch batch = slot.batch;
        if (!tentativeEnabled
                || !replica.isActive()
                || tentative != null
                || batch == null
                || slot.stage != Slot.Stage.PREPARED
                || slot.sequence != replica.executed + 1) {
            return;
        }
        checkDurablyPrepared(slot);
        Tentative started = new Tentative(slot.sequence, slot.digest, machine.snapshot());
        markReplied(slot.sequence);
        started.outcomes = apply(context, batch, true, started.before);
        tentative = started;
        context.emit(new PbftEvent.ExecutedTentatively(slot.sequence, slot.digest));
    }

    /** The journal releases a replica's own commit only once the prepared record is on disk. */
    private void checkDurablyPrepared(Slot slot) {
        check(slot.commits.has(replica.id), "a batch is durably prepared before clients see its results");
    }

    /** Rolls back the tentative batch, if any, because a view change may replace it. */
    void rollBack(NodeContext context) {
        Tentative undone = tentative;
        if (undone != null) {
            tentative = null;
            machine.restore(undone.machineBefore);
            checkEqual(
                    undone.sequence, replica.executed + 1, "only the batch after the last executed one is tentative");
            for (int i = undone.before.size() - 1; i >= 0; i--) {
                table.rollBack(undone.before.get(i));
            }
            replica.incarnations.restore(table, replica.lanes);
            checkEqual(machine.stateHash(), undone.machineBefore.hash(), "a rollback restores the committed state");
            context.emit(new PbftEvent.TakenBack(undone.sequence));
            context.sometimes(!undone.before.isEmpty(), "tentatively executed requests are rolled back");
            reportReadBarrier(context);
        }
    }

    /**
     * Confirms the tentative batch and returns its result digests if it has the given digest; otherwise returns null.
     */
    private long @Nullable [] confirmed(long digest) {
        Tentative done = tentative;
        if (done == null || done.sequence != replica.executed + 1 || done.digest != digest) {
            return null;
        }
        tentative = null;
        return done.outcomes;
    }

    private long[] apply(
            NodeContext context, Batch batch, boolean notCommitted, @Nullable List<ClientTable.SavedEntry> undo) {
        long[] outcomes = new long[batch.size()];
        checkNot(isTentative(), "no batch is applied on top of a tentative one");
        for (int i = 0; i < outcomes.length; i++) {
            Request request = batch.request(i);
            if (!replica.lanes.admits(request)) {
                continue;
            }
            int index = replica.lanes.index(request.client(), request.lane());
            if (table.isExecuted(index, request.timestamp())) {
                continue;
            }
            Outcome outcome = request.operation() instanceof Recover recover
                    ? replica.incarnations.execute(
                            request,
                            recover,
                            replica.executed + 1,
                            table.before(index).outcome())
                    : machine.apply(request.operation());
            context.charge(CpuWork.APPLY, 1);
            if (undo != null) {
                undo.add(table.before(index));
            }
            checkNot(table.isExecuted(index, request.timestamp()), "a request is executed at most once");
            outcomes[i] = OutcomeDigest.of(outcome);
            table.put(index, request.timestamp(), outcome, outcomes[i]);
            replies.send(context, request, outcome, outcomes[i], notCommitted);
        }
        return outcomes;
    }

    /** A tentatively executed batch and its undo information. */
    private static final class Tentative {

        private final long sequence;
        private final long digest;
        private final MachineState machineBefore;
        private final List<ClientTable.SavedEntry> before = new ArrayList<>();
        private long[] outcomes = {};

        Tentative(long sequence, long digest, MachineState machineBefore) {
            this.sequence = sequence;
            this.digest = digest;
            this.machineBefore = machineBefore;
        }
    }
}
