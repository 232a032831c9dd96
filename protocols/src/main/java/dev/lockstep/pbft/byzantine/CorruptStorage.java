package dev.lockstep.pbft.byzantine;

import dev.lockstep.node.Message;
import dev.lockstep.pbft.Batch;
import dev.lockstep.pbft.CrashRecovery.Accepted;
import dev.lockstep.pbft.CrashRecovery.SavedView;
import dev.lockstep.pbft.CrashRecovery.StableState;
import dev.lockstep.pbft.CrashRecovery.TakenStates;
import dev.lockstep.pbft.OrderingMessage.PrePrepare;
import dev.lockstep.pbft.RecoveryMessage.ReplyStable;
import dev.lockstep.pbft.ServiceState;
import dev.lockstep.pbft.ViewMessage.Prepared;
import dev.lockstep.protocol.Outbox;
import dev.lockstep.statemachine.KeyValueStore;
import java.util.List;

/**
 * Corrupts the disk of a replica that the attacker expects to be rebooted (TOCS §5.3). The stored checkpoints lose all
 * keys and may get a future sequence number, log records get wrong batches or sequence numbers, and the stored view is
 * one that no replica requested. The replica also reports values that are far too low or too high to recovering peers.
 */
final class CorruptStorage implements Attack {

    private static final long FAR = 1000;

    @Override
    public void onSend(Outbox outbox, Forger forger, int to, Message original) {
        outbox.send(to, original instanceof ReplyStable reply ? misleading(outbox, reply) : original);
    }

    @Override
    public Object onStore(Outbox outbox, Forger forger, Object value) {
        boolean far = (outbox.draw() & 1) == 0;
        if (value instanceof StableState stable) {
            return new StableState(corrupted(stable.state(), far), stable.proof());
        } else if (value instanceof TakenStates taken) {
            return new TakenStates(
                    taken.states().stream().map(state -> corrupted(state, far)).toList());
        } else if (value instanceof Accepted accepted) {
            PrePrepare original = accepted.prePrepare();
            Batch batch = far ? accepted.batch() : Batch.NULL;
            long sequence = far ? original.sequence() + FAR : original.sequence();
            return new Accepted(forger.prePrepare(original, original.view(), sequence, batch.digest(), null), batch);
        } else if (value instanceof Prepared prepared) {
            return new Prepared(
                    far ? prepared.sequence() + FAR : prepared.sequence(),
                    prepared.view(),
                    far ? prepared.digest() : Batch.NULL.digest(),
                    prepared.certificate());
        }
        return value instanceof SavedView saved ? new SavedView(saved.view() + FAR, null, List.of()) : value;
    }

    private static ServiceState corrupted(ServiceState state, boolean far) {
        long sequence = far ? 2 * state.sequence() : state.sequence();
        return new ServiceState(sequence, new KeyValueStore().snapshot(), state.answered());
    }

    private static ReplyStable misleading(Outbox outbox, ReplyStable original) {
        boolean low = (outbox.draw() & 1) == 0;
        return new ReplyStable(
                original.incarnation(),
                original.checkpoints(),
                low ? 0 : original.checkpoint() * 2,
                low ? 0 : original.prePrepared() + FAR * FAR,
                low ? 0 : original.view() + FAR,
                original.replica(),
                original.authenticator());
    }
}
