package dev.lockstep.pbft;

import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Storage;
import dev.lockstep.pbft.CrashRecovery.Accepted;
import dev.lockstep.pbft.CrashRecovery.SavedView;
import dev.lockstep.pbft.CrashRecovery.StableState;
import dev.lockstep.pbft.CrashRecovery.TakenStates;
import dev.lockstep.pbft.ViewMessage.Held;
import dev.lockstep.pbft.ViewMessage.PrePrepared;
import dev.lockstep.pbft.ViewMessage.Prepared;
import dev.lockstep.statemachine.KeyValueStore;
import java.util.ArrayList;
import java.util.List;

/**
 * A summary of a rebooted replica's stored state, which is untrusted until validated (TOCS §5.3). {@link CrashRecovery}
 * reads the same data once it can be trusted.
 */
final class StoredStateSummary {

    private final Held stable;
    private final long checkpoint;
    private final long prePrepared;
    private final long view;

    private StoredStateSummary(Held stable, long checkpoint, long prePrepared, long view) {
        this.stable = stable;
        this.checkpoint = checkpoint;
        this.prePrepared = prePrepared;
        this.view = view;
    }

    /** Reads the summary from storage. */
    static StoredStateSummary read(Storage storage, LogOptions log) {
        StableState kept = storage.get(CrashRecovery.CHECKPOINT, StableState.class);
        SavedView saved = storage.get(CrashRecovery.VIEW, SavedView.class);
        Long transferred = storage.get(CrashRecovery.TRANSFERRED, Long.class);
        Held stable = kept == null
                ? new Held(0, ServiceState.GENESIS_DIGEST)
                : new Held(kept.state().sequence(), kept.state().digest());
        long accepted = stable.sequence();
        // every executed batch was either prepared here or obtained from other replicas
        long executed = Math.max(stable.sequence(), transferred == null ? 0 : transferred);
        for (long position = storage.firstPosition(); position < storage.endPosition(); position++) {
            Object entry = storage.read(position);
            accepted = Math.max(accepted, sequence(entry));
            executed = entry instanceof Prepared prepared ? Math.max(executed, prepared.sequence()) : executed;
        }
        long checkpoint = executed / log.checkpointInterval() * log.checkpointInterval();
        return new StoredStateSummary(
                stable, checkpoint, Math.max(accepted, checkpoint), saved == null ? 0 : saved.view());
    }

    /** Returns the stored stable checkpoint. */
    Held stable() {
        return stable;
    }

    /** Returns the last checkpoint that the replica may have taken (c). */
    long checkpoint() {
        return checkpoint;
    }

    /** Returns the highest sequence number that the replica pre-prepared (p). */
    long prePrepared() {
        return prePrepared;
    }

    /** Returns the stored view. */
    long view() {
        return view;
    }

    /** Discards all stored records for sequence numbers above {@code bound} (H_M). */
    static void discardAbove(NodeContext context, long bound) {
        Storage storage = context.storage();
        List<Object> kept = new ArrayList<>();
        long first = storage.firstPosition();
        for (long position = first; position < storage.endPosition(); position++) {
            Object entry = storage.read(position);
            if (sequence(entry) <= bound) {
                kept.add(entry);
            }
        }
        if (kept.size() < storage.endPosition() - first) {
            storage.truncate(first);
            for (Object entry : kept) {
                storage.append(entry, sizeBytes(entry));
            }
        }
        Long transferred = storage.get(CrashRecovery.TRANSFERRED, Long.class);
        if (transferred != null && transferred > bound) {
            storage.put(CrashRecovery.TRANSFERRED, bound, Long.BYTES);
        }
        discardTakenAbove(storage, bound);
    }

    private static void discardTakenAbove(Storage storage, long bound) {
        TakenStates taken = storage.get(CrashRecovery.TAKEN, TakenStates.class);
        if (taken != null) {
            List<ServiceState> kept = taken.states().stream()
                    .filter(state -> state.sequence() <= bound)
                    .toList();
            if (kept.size() < taken.states().size()) {
                // the states themselves are already on disk
                storage.put(CrashRecovery.TAKEN, new TakenStates(kept), 0);
            }
        }
    }

    /** Resets the storage to that of a replica that has sent no messages and is moving to the given view. */
    static void reset(NodeContext context, ClientTable.Lanes lanes, long view) {
        Storage storage = context.storage();
        storage.truncate(storage.firstPosition());
        discardTakenAbove(storage, 0);
        ServiceState empty = new ServiceState(0, new KeyValueStore().snapshot(), new ClientTable(lanes).snapshot());
        storage.put(CrashRecovery.CHECKPOINT, new StableState(empty, List.of()), empty.sizeBytes());
        storage.put(CrashRecovery.TRANSFERRED, 0L, Long.BYTES);
        storage.put(CrashRecovery.VIEW, new SavedView(view, null, List.of()), Long.BYTES);
    }

    private static long sequence(Object entry) {
        if (entry instanceof Accepted accepted) {
            return accepted.prePrepare().sequence();
        } else if (entry instanceof PrePrepared chosen) {
            return chosen.sequence();
        }
        return entry instanceof Prepared prepared ? prepared.sequence() : 0;
    }

    private static int sizeBytes(Object entry) {
        if (entry instanceof Accepted accepted) {
            return accepted.prePrepare().sizeBytes() + accepted.batch().sizeBytes();
        } else if (entry instanceof PrePrepared) {
            return UnacceptedChoices.RECORD_BYTES;
        }
        return entry instanceof Prepared prepared ? prepared.sizeBytes() : 0;
    }
}
