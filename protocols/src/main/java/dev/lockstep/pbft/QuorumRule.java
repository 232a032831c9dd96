package dev.lockstep.pbft;

import dev.lockstep.node.Internal;
import dev.lockstep.pbft.PbftEvent.Chosen;
import dev.lockstep.pbft.ViewMessage.Held;
import dev.lockstep.pbft.ViewMessage.PrePrepared;
import dev.lockstep.pbft.ViewMessage.Prepared;
import dev.lockstep.pbft.ViewMessage.ViewChange;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The new-view decision procedure for MACs (TOCS §4.5, Figure 4). MACs prove nothing to a third party, so a claim
 * counts only if enough view-change messages support it. The primary waits for more messages until it can decide; those
 * of all correct replicas always suffice.
 *
 * <p>Q is unbounded: it contains every batch that a replica pre-prepared, in any view, since its last stable
 * checkpoint. Dropping old entries would preserve safety but not liveness. Too few replicas might vouch for a batch
 * that a single correct replica prepared, and the procedure could then never decide.
 */
@Internal
public final class QuorumRule implements NewViewRule {

    private final Quorums quorums;
    private final long watermarkDistance;

    public QuorumRule(Quorums quorums, long watermarkDistance) {
        this.watermarkDistance = watermarkDistance;
        this.quorums = quorums;
    }

    @Override
    public boolean isSound(ViewChange viewChange) {
        long before = Long.MIN_VALUE;
        for (PrePrepared slot : viewChange.prePrepared()) {
            if (slot.sequence() < before || slot.view() >= viewChange.view()) {
                return false;
            }
            before = slot.sequence();
        }
        return true;
    }

    @Override
    public @Nullable Decision decide(List<ViewChange> viewChanges) {
        Held stable = stable(viewChanges);
        if (stable == null) {
            return null;
        }
        long last = stable.sequence();
        for (ViewChange viewChange : viewChanges) {
            List<Prepared> prepared = viewChange.prepared();
            // A quorum has not passed the checkpoint, so nothing has committed more than one log beyond it. A faulty
            // replica that claims a distant log could otherwise fill the view with any number of null batches.
            boolean isNear = viewChange.stableSequence() - stable.sequence() <= watermarkDistance;
            if (isNear && !prepared.isEmpty()) {
                last = Math.max(last, prepared.getLast().sequence());
            }
        }
        List<Chosen> chosen = new ArrayList<>();
        for (long sequence = stable.sequence() + 1; sequence <= last; sequence++) {
            Chosen choice = choose(viewChanges, sequence);
            if (choice == null) {
                return null;
            }
            chosen.add(choice);
        }
        return new Decision(stable, List.of(), chosen);
    }

    /** Returns the latest checkpoint that f + 1 replicas have and that a quorum has not passed, or null. */
    private @Nullable Held stable(List<ViewChange> viewChanges) {
        Held best = null;
        for (ViewChange viewChange : viewChanges) {
            for (Held held : viewChange.checkpoints()) {
                if ((best == null || held.sequence() > best.sequence()) && isSupported(viewChanges, held)) {
                    best = held;
                }
            }
        }
        return best;
    }

    private boolean isSupported(List<ViewChange> viewChanges, Held held) {
        int holders = 0;
        int atOrBelow = 0;
        for (ViewChange viewChange : viewChanges) {
            holders += viewChange.checkpoints().contains(held) ? 1 : 0;
            atOrBelow += viewChange.stableSequence() <= held.sequence() ? 1 : 0;
        }
        return holders >= quorums.weak() && atOrBelow >= quorums.quorum();
    }

    /**
     * Selects a batch that satisfies condition A, or the null batch under condition B. Returns null if neither holds.
     */
    private @Nullable Chosen choose(List<ViewChange> viewChanges, long sequence) {
        int unprepared = 0;
        for (ViewChange viewChange : viewChanges) {
            Prepared claim = prepared(viewChange, sequence);
            if (claim == null) {
                unprepared += viewChange.stableSequence() < sequence ? 1 : 0;
            } else if (isUncontested(viewChanges, claim) && isPrePrepared(viewChanges, claim)) {
                return new Chosen(sequence, claim.digest());
            }
        }
        return unprepared >= quorums.quorum() ? new Chosen(sequence, Batch.NULL.digest()) : null;
    }

    /** Condition A1: a quorum reports no other batch prepared in the claimed view, and none in a later view. */
    private boolean isUncontested(List<ViewChange> viewChanges, Prepared claim) {
        int agreeing = 0;
        for (ViewChange viewChange : viewChanges) {
            Prepared other = prepared(viewChange, claim.sequence());
            boolean agrees = other == null
                    || other.view() < claim.view()
                    || (other.view() == claim.view() && other.digest() == claim.digest());
            agreeing += agrees && viewChange.stableSequence() < claim.sequence() ? 1 : 0;
        }
        return agreeing >= quorums.quorum();
    }

    /** Condition A2: f + 1 replicas pre-prepared the batch in the claimed view or a later one. */
    private boolean isPrePrepared(List<ViewChange> viewChanges, Prepared claim) {
        // Without certificates, a faulty replica can claim that it prepared any batch in a late view, and that claim
        // would satisfy A1 and displace a committed batch. Among f + 1 witnesses, a correct one really accepted the
        // batch.
        int vouching = 0;
        for (ViewChange viewChange : viewChanges) {
            vouching += vouches(viewChange, claim) ? 1 : 0;
        }
        return vouching >= quorums.weak();
    }

    private static boolean vouches(ViewChange viewChange, Prepared claim) {
        List<PrePrepared> known = viewChange.prePrepared();
        for (int i = firstAt(known, claim.sequence()); i < known.size(); i++) {
            PrePrepared slot = known.get(i);
            if (slot.sequence() > claim.sequence()) {
                return false;
            } else if (slot.digest() == claim.digest() && slot.view() >= claim.view()) {
                return true;
            }
        }
        return false;
    }

    private static @Nullable Prepared prepared(ViewChange viewChange, long sequence) {
        List<Prepared> known = viewChange.prepared();
        int low = 0;
        int high = known.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (known.get(middle).sequence() < sequence) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low < known.size() && known.get(low).sequence() == sequence ? known.get(low) : null;
    }

    /** Returns the index of the first entry of Q at or above the given sequence number. */
    private static int firstAt(List<PrePrepared> known, long sequence) {
        int low = 0;
        int high = known.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (known.get(middle).sequence() < sequence) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
