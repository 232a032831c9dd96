package dev.lockstep.pbft.invariants;

import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.PbftEvent.MessageKind;
import dev.lockstep.pbft.PromiseEvent;
import dev.lockstep.pbft.PromiseEvent.LogRecovered;
import dev.lockstep.pbft.ViewMessage.PrePrepared;
import dev.lockstep.pbft.ViewMessage.Prepared;
import dev.lockstep.pbft.ViewMessage.ViewChange;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a certificate is true (OSDI'99 §4.2): each correct backup in a prepared certificate has accepted that batch
 * in that view, and each correct replica in a commit certificate has prepared it. {@link OrderedByPrimary} checks the
 * pre-prepare. Likewise, a view-change message reports only what its sender has accepted and prepared (TOCS §4.5.1),
 * and a restart recovers as prepared only what a quorum may have accepted.
 */
final class VotesAreCast extends PbftInvariant {
    private final int replicas;
    private final int f;
    private final FaultyReplicas faulty;
    private final RecentSequences<Support> bySequence = new RecentSequences<>();

    /** The replicas that have reported the log with which they started, so that all their votes are known. */
    private final BitSet known = new BitSet();

    /** The replicas that support one batch in one view, linked to the others of its sequence number. */
    private record Support(
            long view,
            long digest,
            BitSet accepted,
            BitSet prepared,
            @Nullable Support next) {}

    VotesAreCast(int replicas, int f, FaultyReplicas faulty) {
        super("votes-are-cast", PbftEvent.Accepted.class, PbftEvent.Vouched.class);
        this.replicas = replicas;
        this.f = f;
        this.faulty = faulty;
    }

    @Override
    boolean isLemma() {
        return true;
    }

    @Override
    void checkPromise(int node, PromiseEvent event) {
        if (event instanceof LogRecovered log) {
            for (PrePrepared entry : log.prePrepared()) {
                support(entry.sequence(), entry.view(), entry.digest()).accepted.set(node);
            }
            for (Prepared entry : log.prepared()) {
                Support support = support(entry.sequence(), entry.view(), entry.digest());
                // a process may be killed after it has stored an entry and before it has reported it
                if (!support.prepared.get(node) && !mayBePrepared(support)) {
                    reject(node, "recovers", entry.sequence(), entry.view(), "prepared");
                }
                support.prepared.set(node);
            }
            known.set(node);
        } else if (event instanceof PromiseEvent.ViewChangeBuilt built) {
            checkReport(node, built.message());
        }
    }

    private boolean mayBePrepared(Support support) {
        int possible = 0;
        for (int replica = 0; replica < replicas; replica++) {
            boolean isPrimary = replica == RequiredPrimary.of(support.view, replicas);
            possible += isPrimary || support.accepted.get(replica) || faulty.wasFaulty(replica) ? 1 : 0;
        }
        return 2 * possible > replicas + f;
    }

    private void checkReport(int node, ViewChange message) {
        for (Prepared entry : message.prepared()) {
            if (!support(entry.sequence(), entry.view(), entry.digest())
                    .prepared
                    .get(node)) {
                reject(node, "reports", entry.sequence(), entry.view(), "prepared");
            }
        }
        for (PrePrepared entry : message.prePrepared()) {
            // a primary also reports the choices in its new-view message
            if (RequiredPrimary.of(entry.view(), replicas) != node
                    && !support(entry.sequence(), entry.view(), entry.digest())
                            .accepted
                            .get(node)) {
                reject(node, "reports", entry.sequence(), entry.view(), "accepted");
            }
        }
    }

    /** Fails unless the replica's history for this sequence number is unknown. */
    private void reject(int node, String action, long sequence, long view, String stage) {
        if (known.get(node) && !faulty.wasFaulty(node) && bySequence.covers(sequence)) {
            throw violation("replica " + node + " " + action + " a batch " + sequence + " of view " + view + " as "
                            + stage + ", which it never was")
                    .rule("falsely-" + stage)
                    .nodes(node)
                    .index(sequence)
                    .term(view);
        }
    }

    @Override
    void check(int node, PbftEvent event) {
        if (event instanceof PbftEvent.Accepted accepted) {
            support(accepted.sequence(), accepted.view(), accepted.batch().digest())
                    .accepted
                    .set(node);
        } else if (event instanceof PbftEvent.Vouched certificate) {
            Support support = support(certificate.sequence(), certificate.view(), certificate.digest());
            if (certificate.kind() == MessageKind.COMMIT) {
                require(node, certificate, support.prepared, "prepared");
            } else {
                support.prepared.set(node);
                support.accepted.set(RequiredPrimary.of(certificate.view(), replicas));
                require(node, certificate, support.accepted, "accepted");
            }
        }
    }

    private void require(int node, PbftEvent.Vouched certificate, BitSet supporters, String stage) {
        BitSet voters = certificate.replicas();
        for (int other = supporters.nextClearBit(0); other < replicas; other = supporters.nextClearBit(other + 1)) {
            if (voters.get(other)
                    && known.get(other)
                    && !faulty.wasFaulty(other)
                    && !faulty.wasFaulty(node)
                    && bySequence.covers(certificate.sequence())) {
                throw violation("replica " + node + " counts a vote of replica " + other + " for batch "
                                + certificate.sequence() + " in view " + certificate.view()
                                + ", which that replica has not " + stage)
                        .rule("never-" + stage)
                        .nodes(node, other)
                        .index(certificate.sequence())
                        .term(certificate.view());
            }
        }
    }

    private Support support(long sequence, long view, long digest) {
        Support first = bySequence.get(sequence);
        for (Support support = first; support != null; support = support.next) {
            if (support.view == view && support.digest == digest) {
                return support;
            }
        }
        Support added = new Support(view, digest, new BitSet(), new BitSet(), first);
        bySequence.put(sequence, added);
        return added;
    }
}
