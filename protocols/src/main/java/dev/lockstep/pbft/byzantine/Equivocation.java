package dev.lockstep.pbft.byzantine;

import dev.lockstep.node.Message;
import dev.lockstep.pbft.Batch;
import dev.lockstep.pbft.Batch.Entry;
import dev.lockstep.pbft.OrderingMessage;
import dev.lockstep.pbft.OrderingMessage.Checkpoint;
import dev.lockstep.pbft.OrderingMessage.Commit;
import dev.lockstep.pbft.OrderingMessage.PrePrepare;
import dev.lockstep.pbft.OrderingMessage.Prepare;
import dev.lockstep.protocol.Outbox;
import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Sends the victims messages that conflict with those sent to other replicas. The conflicting content depends only on
 * the batch, its view and sequence number, and the randomness shared by colluding nodes. A colluding primary and
 * backups that have seen the real batch therefore all support the same conflicting batch.
 */
final class Equivocation implements Attack {

    /** Larger than the log size of any tested configuration. */
    private static final int MAX_ENTRIES = 4096;

    private final EnumSet<Subject> subjects;
    /** The digest of each conflicting batch, keyed by a hash of the real batch's view, sequence number and digest. */
    private final Map<Long, Long> conflictingDigests = new TreeMap<>();

    Equivocation(EnumSet<Subject> subjects) {
        this.subjects = subjects;
    }

    /** The message types on which to equivocate. */
    enum Subject {
        /** Proposes a different batch. */
        PRE_PREPARE,
        /** Claims to have accepted a different batch. */
        PREPARE,
        /** Claims to have prepared a different batch. */
        COMMIT,
        /** Reports a different state digest. */
        CHECKPOINT
    }

    @Override
    public void onSend(Outbox outbox, Forger forger, int to, Message original) {
        if (original instanceof PrePrepare message && subjects.contains(Subject.PRE_PREPARE)) {
            Batch batch = message.batch();
            if (batch != null) {
                Batch other = other(outbox, message, batch);
                remember(message, other);
                outbox.send(to, forger.prePrepare(message, message.view(), message.sequence(), other.digest(), other));
                return;
            }
        }
        boolean equivocates = (original instanceof Prepare && subjects.contains(Subject.PREPARE))
                || (original instanceof Commit && subjects.contains(Subject.COMMIT))
                || (original instanceof Checkpoint && subjects.contains(Subject.CHECKPOINT));
        if (equivocates) {
            OrderingMessage message = (OrderingMessage) original;
            Long known = conflictingDigests.get(slotHash(message));
            outbox.send(to, forger.with(message, known == null ? outbox.agreed(message.digest()) : known));
        } else {
            outbox.send(to, original);
        }
    }

    @Override
    public boolean onReceive(Outbox outbox, int from, Message message) {
        if (message instanceof PrePrepare prePrepare) {
            Batch batch = prePrepare.batch();
            if (batch != null) {
                remember(prePrepare, other(outbox, prePrepare, batch));
            }
        }
        return true;
    }

    /** Returns a conflicting batch: the null batch, or the same requests duplicated, truncated or reversed. */
    private static Batch other(Outbox outbox, PrePrepare message, Batch batch) {
        List<Entry> entries = new ArrayList<>(batch.entries());
        long choice = Draws.below(outbox.agreed(slotHash(message)), 4);
        if (entries.isEmpty() || choice == 0) {
            return Batch.NULL;
        } else if (choice == 1 || (choice == 3 && entries.size() == 1)) {
            entries.addAll(batch.entries());
        } else if (choice == 2) {
            entries.removeLast();
        } else {
            Collections.reverse(entries);
        }
        return new Batch(entries);
    }

    private void remember(PrePrepare message, Batch other) {
        if (conflictingDigests.size() >= MAX_ENTRIES) {
            conflictingDigests.clear();
        }
        conflictingDigests.put(slotHash(message), other.digest());
    }

    private static long slotHash(OrderingMessage message) {
        return Mix.mix(Mix.mix(Forger.view(message), message.sequence()), message.digest());
    }
}
