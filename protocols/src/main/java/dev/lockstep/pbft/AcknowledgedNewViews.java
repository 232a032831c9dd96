package dev.lockstep.pbft;

import dev.lockstep.node.CpuWork;
import dev.lockstep.node.NodeContext;
import dev.lockstep.pbft.NewViewRule.Decision;
import dev.lockstep.pbft.ViewMessage.FetchViewChanges;
import dev.lockstep.pbft.ViewMessage.Named;
import dev.lockstep.pbft.ViewMessage.ViewChange;
import dev.lockstep.pbft.ViewMessage.ViewChangeAck;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The new-view protocol for MACs (TOCS §4.5.2 to §4.5.4). A replica that receives a view-change message directly from
 * its sender acknowledges it to the new primary. The primary accepts the message once a quorum has it, counting the
 * sender and itself, so that f + 1 correct replicas can vouch for it. The new-view message carries the digests of the
 * accepted messages and the decision derived from them. Each backup collects those messages itself; see
 * {@link ViewChangeCollector}.
 *
 * <p>A replica persists each acknowledgment before sending it, so it cannot contradict itself after a crash.
 */
final class AcknowledgedNewViews implements NewViews {

    private static final String CELL = "acknowledged-";

    /** The names of the first cells. Replicas share them, because a view change writes n² cells. */
    private static final List<String> CELLS =
            IntStream.range(0, 1024).mapToObj(sender -> CELL + sender).toList();

    private final Replica replica;
    private final Journal journal;
    private final NewViewRule rule;
    private final ViewChangeCollector collector;
    private final Acknowledgments acknowledgments;
    /** The latest view-change message received directly from each replica. */
    private final @Nullable ViewChange[] latest;
    /** The latest acknowledgment that this replica sent, indexed by the sender of the view-change message. */
    private final @Nullable Acknowledged[] lastAcks;
    /** The number of acknowledgments for each replica's view-change message for the pending view. */
    private final int[] counts;
    /** The replicas whose messages have a view-change certificate (the set S). */
    private final BitSet certified = new BitSet();

    AcknowledgedNewViews(
            Replica replica,
            Journal journal,
            NewViewRule rule,
            ViewChangeValidator check,
            @Nullable ViewChange[] latest,
            NodeContext context) {
        this.replica = replica;
        this.journal = journal;
        this.rule = rule;
        this.latest = latest;
        acknowledgments = new Acknowledgments(latest.length);
        collector = new ViewChangeCollector(replica, check, acknowledgments, latest);
        lastAcks = new Acknowledged[latest.length];
        counts = new int[latest.length];
        for (int sender = 0; sender < lastAcks.length; sender++) {
            lastAcks[sender] = journal.get(context.storage(), cell(sender), Acknowledged.class);
        }
    }

    private static String cell(int sender) {
        return sender < CELLS.size() ? CELLS.get(sender) : CELL + sender;
    }

    /** The persistent record of the latest acknowledgment for one sender. */
    record Acknowledged(long view, Named viewChange) {

        boolean is(long otherView, Named other) {
            return view == otherView && viewChange.equals(other);
        }
    }

    @Override
    public boolean admits(NodeContext context, ViewChange message) {
        Acknowledged before = lastAcks[message.replica()];
        boolean isConsistent = before == null
                || before.view() != message.view()
                || before.viewChange().equals(message.named());
        return isConsistent && collector.validator().isValid(context, message);
    }

    @Override
    public void accepted(NodeContext context, ViewChange message) {
        int sender = message.replica();
        int primary = replica.primary();
        if (primary == replica.id) {
            counts[sender] = acknowledgments.count(message.view(), message.authenticatedName(), replica.id);
            certify(sender);
        } else if (primary != sender) {
            Acknowledged acknowledged = new Acknowledged(message.view(), message.authenticatedName());
            journal.put(context, cell(sender), acknowledged, 8 + Named.SIZE_BYTES);
            journal.sendWhenDurable(context, ack(context, acknowledged));
        }
    }

    @Override
    public void released(NodeContext context, ViewChangeAck ack) {
        lastAcks[ack.viewChange().replica()] = new Acknowledged(ack.view(), ack.viewChange());
        context.send(replica.quorums.primary(ack.view()), ack);
    }

    @Override
    public void retransmitAcks(NodeContext context, int to) {
        if (to == replica.primary()) {
            for (Acknowledged acknowledged : lastAcks) {
                if (acknowledged != null && acknowledged.view() == replica.view()) {
                    context.send(to, ack(context, acknowledged));
                }
            }
        }
    }

    @Override
    public @Nullable Candidate onAck(NodeContext context, int from, ViewChangeAck message) {
        Named acknowledged = message.viewChange();
        if (!replica.quorums.contains(from)
                || !replica.quorums.contains(acknowledged.replica())
                || !replica.authentication.acceptsDirect(context, from, message)
                || !acknowledgments.add(from, message.view(), acknowledged)) {
            return null;
        }
        int sender = acknowledged.replica();
        ViewChange known = latest[sender];
        if (known != null
                && known.view() == message.view()
                && message.view() == replica.view()
                && known.authenticatedName().equals(acknowledged)) {
            counts[sender]++;
            certify(sender);
        }
        return evaluate(collector.onAck(message));
    }

    /**
     * Adds a view-change message to S once a quorum has it: the sender, this primary and the acknowledging replicas.
     */
    private void certify(int sender) {
        if (counts[sender] >= replica.quorums.acknowledgements()) {
            certified.set(sender);
        }
    }

    @Override
    public boolean hasQuorum() {
        return certified.cardinality() + 1 >= replica.quorums.quorum();
    }

    @Override
    public @Nullable Candidate build(NodeContext context, List<ViewChange> received) {
        List<ViewChange> usable = new ArrayList<>(received.size());
        for (ViewChange viewChange : received) {
            if (viewChange.replica() == replica.id || certified.get(viewChange.replica())) {
                usable.add(viewChange);
            }
        }
        Decision decision = usable.size() < replica.quorums.quorum() ? null : rule.decide(usable);
        if (decision == null) {
            return null;
        }
        List<Named> named = usable.stream().map(ViewChange::named).toList();
        NewView unsigned = new CodedNewView(
                replica.view(),
                named,
                decision.stable(),
                decision.chosen(),
                replica.id,
                replica.authentication.unsigned());
        NewView newView = unsigned.with(replica.authentication.forwardableForAll(context, unsigned.signedContent()));
        return new Candidate(newView, usable, decision);
    }

    @Override
    public @Nullable Candidate onNewView(NodeContext context, NewView message) {
        context.charge(CpuWork.CHECK_MAC, 1);
        boolean isPlausible = message instanceof CodedNewView
                && message.replica() == replica.quorums.primary(message.view())
                && replica.authentication.verify(message.authenticator(), message.replica(), message.signedContent())
                && isQuorum(message.named());
        return isPlausible ? evaluate(collector.collect(context, (CodedNewView) message)) : null;
    }

    private boolean isQuorum(List<Named> named) {
        BitSet senders = new BitSet();
        for (Named viewChange : named) {
            if (!replica.quorums.contains(viewChange.replica())) {
                return false;
            }
            senders.set(viewChange.replica());
        }
        return senders.cardinality() >= replica.quorums.quorum() && senders.cardinality() == named.size();
    }

    @Override
    public @Nullable Candidate onViewChange(NodeContext context, ViewChange message) {
        return evaluate(collector.onViewChange(context, message));
    }

    /** Reruns the primary's decision procedure to verify the decision in a new-view message. */
    private @Nullable Candidate evaluate(@Nullable PendingNewView complete) {
        if (complete == null) {
            return null;
        }
        CodedNewView newView = complete.newView();
        List<ViewChange> viewChanges = complete.viewChanges();
        Decision decision = rule.decide(viewChanges);
        boolean isConsistent = decision != null
                && decision.stable().equals(newView.stable())
                && decision.chosen().equals(newView.chosen());
        return new Candidate(newView, viewChanges, isConsistent ? decision : null);
    }

    @Override
    public void onFetch(NodeContext context, int from, FetchViewChanges message) {
        if (!replica.quorums.contains(from)
                || message.viewChanges().size() > latest.length
                || !replica.authentication.acceptsDirect(context, from, message)) {
            return;
        }
        for (Named wanted : message.viewChanges()) {
            if (replica.quorums.contains(wanted.replica())) {
                serveFetch(context, from, message, wanted);
            }
        }
    }

    private void serveFetch(NodeContext context, int to, FetchViewChanges message, Named wanted) {
        ViewChange known = message.whole() ? collector.find(message.view(), wanted) : null;
        if (known != null) {
            context.send(to, known);
        }
        Acknowledged acknowledged = lastAcks[wanted.replica()];
        if (acknowledged != null && acknowledged.is(message.view(), wanted)) {
            context.send(to, ack(context, acknowledged));
        }
    }

    @Override
    public void onViewChanged() {
        certified.clear();
        collector.onViewChanged();
    }

    @Override
    public void retain(List<ViewChange> viewChanges) {
        collector.retain(viewChanges);
    }

    @Override
    public void fetchMissing(NodeContext context) {
        collector.fetch(context);
    }

    private ViewChangeAck ack(NodeContext context, Acknowledged acknowledged) {
        return new ViewChangeAck(
                acknowledged.view(),
                acknowledged.viewChange(),
                replica.id,
                replica.authentication.directForOne(context));
    }
}
