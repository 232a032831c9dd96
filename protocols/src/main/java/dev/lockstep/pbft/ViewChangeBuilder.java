package dev.lockstep.pbft;

import static dev.lockstep.node.NodeAssertions.checkEqual;

import dev.lockstep.node.NodeContext;
import dev.lockstep.pbft.ViewMessage.PrePrepared;
import dev.lockstep.pbft.ViewMessage.Prepared;
import dev.lockstep.pbft.ViewMessage.ViewChange;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds this replica's view-change message (OSDI'99 §4.4, TOCS §4.5.1). The content never changes within a view. */
final class ViewChangeBuilder {

    private final Replica replica;
    private final Checkpoints checkpoints;
    /** The message for the current or most recent view change. */
    private @Nullable ViewChange cached;

    ViewChangeBuilder(Replica replica, Checkpoints checkpoints) {
        this.replica = replica;
        this.checkpoints = checkpoints;
    }

    /** Restores this replica's own message from the stored view-change messages after a restart. */
    void recover(List<ViewChange> viewChanges) {
        for (ViewChange viewChange : viewChanges) {
            if (viewChange.replica() == replica.id) {
                cached = viewChange;
            }
        }
    }

    /** Returns the message for the pending view, authenticated with the keys of the current incarnation. */
    ViewChange build(NodeContext context) {
        ViewChange known = cached;
        if (known == null || known.view() != replica.view()) {
            ViewChange unsigned = unsigned();
            known = unsigned.with(replica.authentication.forwardableForAll(context, unsigned.signedContent()));
            cached = known;
        } else if (known.authenticator().incarnation() != replica.incarnations.own()) {
            known = known.with(replica.authentication.forwardableForAll(context, known.signedContent()));
            cached = known;
        }
        return known;
    }

    private ViewChange unsigned() {
        checkEqual(replica.log.low(), checkpoints.stable().sequence(), "the low watermark is the stable checkpoint");
        replica.unaccepted.moveToSlots();
        List<Prepared> prepared = new ArrayList<>();
        List<PrePrepared> prePrepared = new ArrayList<>();
        boolean signs = replica.authentication.signs();
        for (long sequence = replica.log.low() + 1; sequence <= replica.log.high(); sequence++) {
            Slot slot = replica.log.known(sequence);
            if (slot != null) {
                Prepared latest = slot.prepared();
                if (latest != null) {
                    prepared.add(latest);
                }
                if (!signs) {
                    prePrepared.addAll(slot.prePrepared());
                }
            }
        }
        return new ViewChange(
                replica.view(),
                checkpoints.held(),
                checkpoints.proof(),
                prepared,
                prePrepared,
                replica.id,
                replica.authentication.unsigned());
    }
}
