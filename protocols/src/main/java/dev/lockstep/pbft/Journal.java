package dev.lockstep.pbft;

import static dev.lockstep.node.NodeAssertions.check;
import static dev.lockstep.node.NodeAssertions.checkNot;

import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Storage;
import dev.lockstep.pbft.PbftOptions.Persistence;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A replica's write-ahead log, and the queue of outgoing messages that wait for it to be synced.
 *
 * <p>A replica that forgets the messages it has sent is effectively faulty. A primary could assign a sequence number
 * twice. A backup could omit a prepared batch from its next view-change message, and a committed batch could be lost.
 * The journal therefore persists a batch before its pre-prepare or prepare is sent, the prepared state before the
 * commit, and the view before its view-change or new-view message. Commits and checkpoint messages from other replicas
 * are not persisted: peers retransmit them on demand, and the state can be rebuilt from the stable checkpoint.
 *
 * <p>A replica counts its own vote only when the journal releases the message.
 */
final class Journal {

    private final Persistence persistence;
    private final Release release;
    private final WriteAheadAudit audit;
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    /** The sequence number of each log record, in log order. */
    private final ArrayDeque<Long> sequences = new ArrayDeque<>();

    private boolean unsynced;
    private boolean syncing;

    /** Whether the replica has read data from before a restart that may not be durable yet. */
    private boolean recoveredUnsynced;
    /** The number of queued messages to release when the current sync completes. */
    private int covered;

    Journal(Persistence persistence, Release release) {
        this.persistence = persistence;
        this.release = release;
        audit = new WriteAheadAudit(persistence);
    }

    /** Avoids a cast to an interface when a message leaves the queue, which is slow if groups run on several threads. */
    private record Waiting(ReplicaMessage message) {}

    /** A callback that sends a message once the writes it depends on are durable. */
    interface Release {

        void release(NodeContext context, ReplicaMessage message);
    }

    /** Appends a log record for the given sequence number. */
    void record(NodeContext context, long sequence, Object entry, int sizeBytes) {
        audit.onWrite();
        if (persistence != Persistence.MEMORY) {
            context.storage().append(entry, sizeBytes);
            sequences.add(sequence);
            unsynced = true;
        }
    }

    /** Registers a log record that was written before a restart. */
    void recovered(long sequence) {
        recoveredUnsynced = true;
        sequences.add(sequence);
    }

    /**
     * Syncs the recovered data, which after a process crash may exist only in the page cache. Otherwise the replica
     * could send a message based on it, lose it in the next crash, and then contradict itself.
     */
    void syncRecoveredData(NodeContext context) {
        if (persistence != Persistence.MEMORY) {
            context.storage().force();
        }
        recoveredUnsynced = false;
    }

    /** Returns whether {@link #syncRecoveredData} is due. */
    boolean hasUnsyncedRecoveredData() {
        return recoveredUnsynced;
    }

    /** Writes a storage cell, unless persistence is off. */
    void put(NodeContext context, String cell, Object value, long sizeBytes) {
        audit.onWrite();
        if (persistence != Persistence.MEMORY) {
            context.storage().put(cell, value, sizeBytes);
            unsynced = true;
        }
    }

    /**
     * Durably records that clients may see results up to {@code sequence} that came from other replicas, for which the
     * log has no prepared record. After a restart, the replica must not serve reads from an older state, even one
     * obtained by a later state transfer.
     */
    void recordTransferred(NodeContext context, long sequence) {
        Storage storage = context.storage();
        Long before = storage.get(CrashRecovery.TRANSFERRED, Long.class);
        if (persistence != Persistence.MEMORY && (before == null || before < sequence)) {
            storage.put(CrashRecovery.TRANSFERRED, sequence, Long.BYTES);
            storage.force();
        }
    }

    /** Reads a storage cell after a restart. Returns null if it was never written. */
    <T> @Nullable T get(Storage storage, String cell, Class<T> type) {
        T value = persistence == Persistence.MEMORY ? null : storage.get(cell, type);
        recoveredUnsynced |= value != null;
        return value;
    }

    /** Discards the longest prefix of the log whose sequence numbers are all at most {@code sequence}. */
    void discardUpTo(NodeContext context, long sequence) {
        if (persistence == Persistence.MEMORY) {
            return;
        }
        int discarded = 0;
        Long first = sequences.peek();
        while (first != null && first <= sequence) {
            sequences.remove();
            discarded++;
            first = sequences.peek();
        }
        if (discarded > 0) {
            Storage storage = context.storage();
            storage.discardBefore(storage.firstPosition() + discarded);
        }
    }

    /** Releases a message for sending once all previous writes are durable. */
    void sendWhenDurable(NodeContext context, ReplicaMessage message) {
        checkNot(recoveredUnsynced, "no message depends on recovered data that is not synced");
        if (persistence == Persistence.BLOCKING && unsynced) {
            context.storage().force();
            unsynced = false;
            audit.onForce();
        }
        if (persistence != Persistence.BACKGROUND || (!unsynced && waiting.isEmpty())) {
            audit.onSend(context, message);
            release.release(context, message);
            return;
        }
        audit.onQueue();
        waiting.add(new Waiting(message));
        if (!syncing) {
            sync(context);
        }
    }

    /** Releases the messages covered by the completed sync, and starts another sync if any remain. */
    void onSynced(NodeContext context) {
        audit.onSyncEnd();
        for (int left = covered; left > 0; left--) {
            Waiting next = waiting.poll();
            if (next != null) {
                audit.onDequeue(context, next.message(), waiting.size());
                release.release(context, next.message);
            }
        }
        syncing = false;
        if (!waiting.isEmpty()) {
            sync(context);
        }
    }

    /** Returns whether all messages have been released. */
    boolean isIdle() {
        return waiting.isEmpty();
    }

    /** Returns the messages that wait for a sync. */
    List<ReplicaMessage> queued() {
        return waiting.stream().map(Waiting::message).toList();
    }

    void checkState() {
        check(syncing || isIdle(), "messages wait only for a sync in progress");
    }

    private void sync(NodeContext context) {
        audit.onSyncStart();
        syncing = true;
        unsynced = false;
        covered = waiting.size();
        context.storage().sync(PbftMessage.JournalSynced.INSTANCE);
    }
}
