package dev.lockstep.pbft;

import dev.lockstep.node.CpuWork;
import dev.lockstep.node.NodeContext;
import dev.lockstep.pbft.NewViewRule.Decision;
import dev.lockstep.pbft.OrderingMessage.PrePrepare;
import dev.lockstep.pbft.PbftEvent.Chosen;
import dev.lockstep.pbft.ViewMessage.ViewChange;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The new-view protocol for signatures: backups verify the embedded view-change messages directly (OSDI'99 §4.4). */
final class SignedNewViews implements NewViews {

    private final Replica replica;
    private final Ordering ordering;
    private final NewViewRule rule;
    private final ViewChangeValidator check;
    /** The latest verified view-change message from each replica. */
    private final @Nullable ViewChange[] latest;

    SignedNewViews(
            Replica replica,
            Ordering ordering,
            NewViewRule rule,
            ViewChangeValidator check,
            @Nullable ViewChange[] latest) {
        this.replica = replica;
        this.ordering = ordering;
        this.rule = rule;
        this.check = check;
        this.latest = latest;
    }

    @Override
    public boolean admits(NodeContext context, ViewChange message) {
        return check.isValid(context, message);
    }

    @Override
    public @Nullable Candidate build(NodeContext context, List<ViewChange> received) {
        Decision decision = received.size() < replica.quorums.quorum() ? null : rule.decide(received);
        if (decision == null) {
            return null;
        }
        List<PrePrepare> prePrepares = new ArrayList<>(decision.chosen().size());
        for (Chosen chosen : decision.chosen()) {
            prePrepares.add(ordering.prePrepare(context, chosen.sequence(), chosen.digest(), null));
        }
        NewView unsigned =
                new SignedNewView(replica.view(), received, prePrepares, replica.id, replica.authentication.unsigned());
        NewView signed = unsigned.with(replica.authentication.forwardableForAll(context, unsigned.signedContent()));
        return new Candidate(signed, received, decision);
    }

    @Override
    public @Nullable Candidate onNewView(NodeContext context, NewView message) {
        context.charge(CpuWork.CHECK_SIGNATURE, 1);
        if (!(message instanceof SignedNewView signed)
                || signed.replica() != replica.quorums.primary(signed.view())
                || !replica.authentication.verify(signed.authenticator(), signed.replica(), signed.signedContent())
                || !isQuorum(context, signed)) {
            return null;
        }
        Decision decision = rule.decide(signed.viewChanges());
        return decision != null && matchesDecision(signed, decision)
                ? new Candidate(signed, signed.viewChanges(), decision)
                : null;
    }

    private boolean isQuorum(NodeContext context, SignedNewView message) {
        BitSet replicas = new BitSet();
        for (ViewChange viewChange : message.viewChanges()) {
            int from = viewChange.replica();
            if (viewChange.view() != message.view() || !replica.quorums.contains(from)) {
                return false;
            }
            ViewChange checked = latest[from];
            boolean isKnown = checked != null && checked.contentHash() == viewChange.contentHash();
            if (!isKnown && !check.isValid(context, viewChange)) {
                return false;
            }
            replicas.set(from);
        }
        int distinct = replicas.cardinality();
        return distinct >= replica.quorums.quorum()
                && distinct == message.viewChanges().size();
    }

    private boolean matchesDecision(SignedNewView message, Decision decision) {
        List<PrePrepare> prePrepares = message.prePrepares();
        if (prePrepares.size() != decision.chosen().size()) {
            return false;
        }
        for (int i = 0; i < prePrepares.size(); i++) {
            PrePrepare prePrepare = prePrepares.get(i);
            Chosen chosen = decision.chosen().get(i);
            boolean same = prePrepare.view() == message.view()
                    && prePrepare.replica() == message.replica()
                    && prePrepare.batch() == null
                    && prePrepare.sequence() == chosen.sequence()
                    && prePrepare.digest() == chosen.digest();
            if (!same || !prePrepare.authenticator().shows(replica.id, message.replica(), prePrepare.signedContent())) {
                return false;
            }
        }
        return true;
    }
}
