package dev.lockstep.pbft.invariants;

import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.PbftEvent.MessageKind;
import dev.lockstep.pbft.PromiseEvent;
import dev.lockstep.pbft.PromiseEvent.LogRecovered;
import dev.lockstep.pbft.ViewMessage.PrePrepared;
import dev.lockstep.pbft.ViewMessage.Prepared;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a certificate is true (OSDI'99 §4.2): each correct backup in a prepared certificate has accepted that batch
 * in that view, and each correct replica in a commit certificate has prepared it. {@link OrderedByPrimary} checks the
 * pre-prepare.
 */
final class VotesAreCast extends PbftInvariant {
    private final int replicas;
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

    VotesAreCast(int replicas, FaultyReplicas faulty) {
        super("votes-are-cast", PbftEvent.Accepted.class, PbftEvent.Vouched.class);
        this.replicas = replicas;
        this.faulty = faulty;
    }

    @Override
    boolean isLemma() {
        return true;
    }

    @Override
    void checkPromise(int node, PromiseEvent event) {
        if (event instanceof LogRecovered log) {
            known.set(node);
            for (PrePrepared entry : log.prePrepared()) {
                support(entry.sequence(), entry.view(), entry.digest()).accepted.set(node);
            }
            for (Prepared entry : log.prepared()) {
                support(entry.sequence(), entry.view(), entry.digest()).prepared.set(node);
            }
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
