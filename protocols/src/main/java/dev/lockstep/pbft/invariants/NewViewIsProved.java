package dev.lockstep.pbft.invariants;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.pbft.Certificate;
import dev.lockstep.pbft.NewView;
import dev.lockstep.pbft.OrderingMessage;
import dev.lockstep.pbft.OrderingMessage.Checkpoint;
import dev.lockstep.pbft.OrderingMessage.PrePrepare;
import dev.lockstep.pbft.OrderingMessage.Prepare;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.SignedNewView;
import dev.lockstep.pbft.ViewMessage.Held;
import dev.lockstep.pbft.ViewMessage.Prepared;
import dev.lockstep.pbft.ViewMessage.ViewChange;
import java.util.BitSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that a replica enters a view only with a new-view message of its primary, and view-change messages for that
 * view from a quorum of distinct replicas. If the messages are signed, each must prove its stable checkpoint and its
 * prepared batches (OSDI'99 §4.4). The check is independent of the replicas' own validation.
 */
final class NewViewIsProved extends PbftInvariant {

    private final int replicas;
    private final int f;

    /** The hashes of recently checked messages, which every replica receives. */
    private final Set<Long> proved = new TreeSet<>();

    NewViewIsProved(int replicas, int f) {
        super("new-view-is-proved", PbftEvent.NewViewAccepted.class);
        this.replicas = replicas;
        this.f = f;
    }

    @Override
    boolean isLemma() {
        return true;
    }

    @Override
    void check(int node, PbftEvent event) {
        if (!(event instanceof PbftEvent.NewViewAccepted accepted)) {
            return;
        }
        long view = accepted.newView().view();
        int primary = RequiredPrimary.of(view, replicas);
        NewView newView = accepted.newView();
        if (newView.replica() != primary
                || (node != primary && !newView.authenticator().shows(node, primary, newView.signedContent()))) {
            throw unproved(node, view, "entered view " + view + " with a new-view message that is not from its primary")
                    .rule("not-from-primary");
        }
        BitSet senders = new BitSet();
        for (ViewChange viewChange : accepted.viewChanges()) {
            if (viewChange.view() == view && isReplica(viewChange.replica())) {
                senders.set(viewChange.replica());
            }
            // a replica does not validate its own message
            if (newView instanceof SignedNewView && viewChange.replica() != node) {
                checkProofs(node, viewChange, "entered view " + view + " with");
            }
        }
        if (!isQuorum(senders)) {
            throw unproved(
                            node,
                            view,
                            "entered view " + view + " with view changes for it only from " + Evidence.names(senders))
                    .rule("too-few-view-changes");
        }
    }

    /** Checks a signed message when a replica accepts it, because few of them become part of a new view. */
    void checkAccepted(int node, ViewChange viewChange) {
        if (!proved.contains(viewChange.contentHash())) {
            checkProofs(node, viewChange, "accepted");
            if (proved.size() >= replicas) {
                proved.clear();
            }
            proved.add(viewChange.contentHash());
        }
    }

    private void checkProofs(int node, ViewChange viewChange, String action) {
        long view = viewChange.view();
        String source = action + " a view change of replica " + viewChange.replica();
        if (!viewChange.authenticator().shows(node, viewChange.replica(), viewChange.signedContent())) {
            throw unproved(node, view, source + " that has an invalid signature")
                    .rule("unsigned-view-change");
        }
        if (viewChange.stableSequence() != 0 && !isStable(node, viewChange)) {
            throw unproved(node, view, source + " that does not prove checkpoint " + viewChange.stableSequence())
                    .rule("unproved-checkpoint");
        }
        for (Prepared claim : viewChange.prepared()) {
            if (!isPrepared(node, claim)) {
                throw unproved(
                                node,
                                view,
                                source + " that does not prove that batch " + claim.sequence() + " is prepared")
                        .rule("unproved-batch");
            }
        }
    }

    private boolean isStable(int node, ViewChange viewChange) {
        Held stable = viewChange.checkpoints().get(0);
        BitSet signers = new BitSet();
        for (Checkpoint vote : viewChange.proof()) {
            if (isSigned(node, vote, stable.sequence(), stable.digest())) {
                signers.set(vote.replica());
            }
        }
        return isQuorum(signers);
    }

    private boolean isPrepared(int node, Prepared claim) {
        Certificate certificate = claim.certificate();
        if (certificate == null) {
            return false;
        }
        PrePrepare assigned = certificate.prePrepare();
        if (assigned.view() != claim.view()
                || assigned.replica() != RequiredPrimary.of(claim.view(), replicas)
                || !isSigned(node, assigned, claim.sequence(), claim.digest())) {
            return false;
        }
        BitSet signers = new BitSet();
        signers.set(assigned.replica());
        for (Prepare vote : certificate.prepares()) {
            if (vote.view() == claim.view() && isSigned(node, vote, claim.sequence(), claim.digest())) {
                signers.set(vote.replica());
            }
        }
        return isQuorum(signers);
    }

    private boolean isSigned(int node, OrderingMessage vote, long sequence, long digest) {
        return vote.sequence() == sequence
                && vote.digest() == digest
                && isReplica(vote.replica())
                && vote.authenticator().shows(node, vote.replica(), vote.signedContent());
    }

    private boolean isReplica(int node) {
        return node >= 0 && node < replicas;
    }

    private boolean isQuorum(BitSet signers) {
        return 2 * signers.cardinality() > replicas + f;
    }

    private InvariantViolation unproved(int node, long view, String reason) {
        return violation("replica " + node + " " + reason).nodes(node).term(view);
    }
}
