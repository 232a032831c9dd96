package dev.lockstep.pbft;

import dev.lockstep.node.NodeContext;
import dev.lockstep.pbft.PbftEvent.Chosen;
import dev.lockstep.pbft.ViewMessage.PrePrepared;
import java.util.ArrayList;
import java.util.List;

/**
 * The entries of Q for batches that this replica chose as a new primary but never accepted, because it lacked their
 * requests, had fallen behind, or left the view first. Backups count a new-view message as the primary's pre-prepare.
 * Without these entries, only f correct replicas might vouch for a prepared batch, and no later view could be decided
 * (TOCS §4.5, condition A2).
 *
 * <p>An entry above the high watermark has no slot, and waits here until the replica has caught up.
 */
final class UnacceptedChoices {

    static final int RECORD_BYTES = 2 * Long.BYTES + PbftMessage.DIGEST_BYTES;

    private final SlotLog log;
    private final List<PrePrepared> entries = new ArrayList<>();

    UnacceptedChoices(SlotLog log) {
        this.log = log;
    }

    /** Logs the choices of this replica's new-view message that are missing from Q. */
    void record(NodeContext context, Journal journal, NewView own) {
        for (Chosen chosen : own.chosen()) {
            PrePrepared entry = new PrePrepared(chosen.sequence(), own.view(), chosen.digest());
            Slot slot = log.known(chosen.sequence());
            if (chosen.sequence() > log.low()
                    && (slot == null || !slot.prePrepared().contains(entry))) {
                entries.add(entry);
                journal.record(context, entry.sequence(), entry, RECORD_BYTES);
            }
        }
    }

    /** Restores an entry from disk. */
    void recover(PrePrepared entry) {
        entries.add(entry);
    }

    /** Moves the entries between the watermarks to their slots, and discards those below. */
    void moveToSlots() {
        for (PrePrepared entry : entries) {
            Slot slot = log.slot(entry.sequence());
            if (slot != null) {
                slot.recordPrePrepared(entry);
            }
        }
        entries.removeIf(entry -> entry.sequence() <= log.high());
    }
}
