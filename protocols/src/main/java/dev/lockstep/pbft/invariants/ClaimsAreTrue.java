package dev.lockstep.pbft.invariants;

import dev.lockstep.pbft.CodedNewView;
import dev.lockstep.pbft.IssuedRequests;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.PbftOptions;
import dev.lockstep.pbft.PromiseEvent;
import dev.lockstep.pbft.Quorums;
import dev.lockstep.pbft.ViewMessage.ViewChange;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Compares what a correct node concludes from messages with what the other replicas have done:
 *
 * <ul>
 *   <li>It rejects no view-change or new-view message of a correct replica.
 *   <li>With MACs, a new view contains no forged view-change message, and a primary uses only those that a quorum has
 *       received (TOCS §4.5.2, §4.5.4).
 *   <li>A correct replica's reply reports a commit only if the request has been executed (thesis §5.1.2).
 * </ul>
 *
 * <p>The check needs the whole history, replicas with compatible options, and at most f that were ever faulty.
 */
final class ClaimsAreTrue extends PbftInvariant {
    private static final int MAX_VIEWS = 256;

    private final PbftOptions options;
    private final Quorums quorums;
    private final FaultyReplicas faulty;
    private final IssuedRequests requests;

    /** The replicas that built a view-change message or received it from its sender, by view and digest. */
    private final TreeMap<Long, Map<Long, BitSet>> holders = new TreeMap<>();

    /** The view in which each replica last started. A killed process may not have reported its message for it. */
    private final long[] startViews;

    private final BitSet started = new BitSet();
    private boolean isIncomparable;
    private long forgottenView;

    ClaimsAreTrue(PbftOptions options, Quorums quorums, FaultyReplicas faulty, IssuedRequests requests) {
        super("claims-are-true", PbftEvent.NewViewAccepted.class, PbftEvent.Believed.class);
        this.options = options;
        this.quorums = quorums;
        this.faulty = faulty;
        this.requests = requests;
        startViews = new long[quorums.replicas()];
    }

    @Override
    boolean isLemma() {
        return true;
    }

    @Override
    void checkPromise(int node, PromiseEvent event) {
        if (event instanceof PromiseEvent.LogRecovered log) {
            boolean hasHistory =
                    log.view() > 0 || log.checkpoint() > 0 || !log.prePrepared().isEmpty();
            isIncomparable |= hasHistory && !started.get(node);
            started.set(node);
            startViews[node] = log.view();
        } else if (event instanceof PromiseEvent.Configured own) {
            isIncomparable |= !own.quorums().equals(quorums)
                    || own.authentication() != options.authentication()
                    || !own.log().equals(options.log());
        } else if (event instanceof PromiseEvent.ViewChangeBuilt built) {
            addHolder(node, built.message().view(), built.message().signedContent());
        } else if (event instanceof PromiseEvent.Rejected rejected
                && appliesTo(node)
                && !faulty.wasFaulty(rejected.author())) {
            throw violation("replica " + node + " rejected the " + (rejected.isNewView() ? "new-view" : "view-change")
                            + " message of correct replica " + rejected.author() + " for view " + rejected.view())
                    .rule("correct-message-rejected")
                    .nodes(node, rejected.author())
                    .term(rejected.view());
        }
    }

    @Override
    void check(int node, PbftEvent event) {
        if (event instanceof PbftEvent.Believed believed) {
            if (believed.ordered() && !requests.isExecuted(node, believed.lane(), believed.timestamp())) {
                checkUncommitted(node, believed);
            }
        } else if (event instanceof PbftEvent.NewViewAccepted accepted
                && accepted.newView() instanceof CodedNewView newView
                && newView.view() > forgottenView
                && appliesTo(node)) {
            accepted.viewChanges().forEach(message -> checkHolders(node, message));
        }
    }

    /** Records that a replica has a view-change message at first hand. */
    void addHolder(int node, long view, long digest) {
        if (options.authentication() == PbftOptions.Authentication.MACS) {
            holders.computeIfAbsent(view, unseen -> new LinkedHashMap<>())
                    .computeIfAbsent(digest, unseen -> new BitSet())
                    .set(node);
            if (holders.size() > MAX_VIEWS) {
                forgottenView = Math.max(forgottenView, holders.pollFirstEntry().getKey());
            }
        }
    }

    private void checkHolders(int node, ViewChange message) {
        int sender = message.replica();
        long view = message.view();
        Map<Long, BitSet> ofView = holders.get(view);
        BitSet known = ofView == null ? new BitSet() : ofView.getOrDefault(message.signedContent(), new BitSet());
        if (!known.get(sender) && !faulty.wasFaulty(sender) && view > startViews[sender]) {
            throw violation("replica " + node + " entered view " + view + " with a view change that replica " + sender
                            + " never sent")
                    .rule("forged-view-change")
                    .nodes(node, sender)
                    .term(view);
        }
        // a recovery may replace a faulty replica's message after it has been certified
        boolean mayBeReplaced =
                faulty.wasFaulty(sender) && !options.recovery().period().isZero();
        if (node == RequiredPrimary.of(view, quorums.replicas()) && sender != node && !mayBeReplaced) {
            int possible = 0;
            for (int other = 0; other < quorums.replicas(); other++) {
                possible += other == sender || known.get(other) || faulty.wasFaulty(other) ? 1 : 0;
            }
            if (2 * possible <= quorums.replicas() + quorums.faulty()) {
                throw violation("replica " + node + " began view " + view + " with a view change of replica " + sender
                                + " that at most " + possible + " replicas have")
                        .rule("uncertified-view-change")
                        .nodes(node, sender)
                        .term(view);
            }
        }
    }

    private void checkUncommitted(int client, PbftEvent.Believed believed) {
        BitSet senders = believed.committed();
        for (int sender = senders.nextSetBit(0); sender >= 0; sender = senders.nextSetBit(sender + 1)) {
            if (appliesTo(sender)) {
                throw violation("client " + client + " counts a committed reply of replica " + sender + " to request "
                                + believed.timestamp() + " of lane " + believed.lane()
                                + ", which no replica has committed and executed")
                        .rule("uncommitted-reply")
                        .nodes(client, sender);
            }
        }
    }

    private boolean appliesTo(int replica) {
        return started.get(replica)
                && !isIncomparable
                && !faulty.wasFaulty(replica)
                && faulty.everFaulty() <= quorums.faulty();
    }
}
