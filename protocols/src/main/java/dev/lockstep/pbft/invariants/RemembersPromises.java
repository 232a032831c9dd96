package dev.lockstep.pbft.invariants;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.PbftEvent.MessageKind;
import dev.lockstep.pbft.PbftOptions;
import dev.lockstep.pbft.PromiseEvent;
import dev.lockstep.pbft.PromiseEvent.LogRecovered;
import dev.lockstep.pbft.PromiseEvent.ViewChangeBuilt;
import dev.lockstep.pbft.Quorums;
import dev.lockstep.pbft.ViewMessage.PrePrepared;
import dev.lockstep.pbft.ViewMessage.Prepared;
import dev.lockstep.pbft.ViewMessage.ViewChange;
import dev.lockstep.pbft.invariants.Evidence.Vote;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that a replica remembers what others have received from it. Each view-change message reports its votes above the
 * stable checkpoint, whether or not a new view uses that message (OSDI'99 §4.4, TOCS §4.5.1). Each restart recovers those
 * votes, its view and its announced checkpoints, so they were durable before they were sent.
 *
 * <p>Proactive recovery may discard stored state, so with it only the commits in view-change messages are checked.
 */
final class RemembersPromises extends PbftInvariant {
    private final Quorums quorums;
    private final Evidence evidence;
    private final FaultyReplicas faulty;
    private final boolean trustsDisk;
    private final long[] announcedCheckpoints;

    RemembersPromises(PbftOptions options, Quorums quorums, Evidence evidence, FaultyReplicas faulty) {
        super("remembers-promises");
        this.quorums = quorums;
        this.evidence = evidence;
        this.faulty = faulty;
        trustsDisk = options.recovery().period().isZero();
        announcedCheckpoints = new long[quorums.replicas()];
    }

    @Override
    void check(int node, PbftEvent event) {}

    @Override
    void checkPromise(int node, PromiseEvent event) {
        if (faulty.wasFaulty(node) || faulty.everFaulty() > quorums.faulty()) {
            return;
        }
        if (event instanceof PromiseEvent.CheckpointReceived received) {
            announcedCheckpoints[received.sender()] =
                    Math.max(announcedCheckpoints[received.sender()], received.sequence());
        } else if (event instanceof ViewChangeBuilt built) {
            checkViewChange(node, built);
        } else if (event instanceof LogRecovered log && trustsDisk) {
            checkRestart(node, log);
        } else if (event instanceof PromiseEvent.SentEarly early) {
            throw violation("replica " + node + " sent a " + early.messageType() + " before its state was durable")
                    .rule("sent-before-durable")
                    .nodes(node);
        }
    }

    private void checkViewChange(int node, ViewChangeBuilt built) {
        ViewChange message = built.message();
        Memory memory = new Memory(message.prepared(), message.prePrepared());
        long last = Math.min(built.highWatermark(), evidence.highest());
        for (long sequence = message.stableSequence() + 1; sequence <= last; sequence++) {
            for (Vote vote : evidence.votes(sequence)) {
                boolean isOwed = vote.kind() == MessageKind.COMMIT || (trustsDisk && !built.isSigned());
                if (isOwed
                        && vote.replicas().get(node)
                        && vote.view() < message.view()
                        && !memory.has(sequence, vote)) {
                    throw forgotten(node, "requests view " + message.view(), sequence, vote)
                            .rule("vote-not-reported");
                }
            }
        }
    }

    private void checkRestart(int node, LogRecovered log) {
        if (log.view() < evidence.requestedView(node)) {
            throw violation("replica " + node + " restarted in view " + log.view() + " after requesting view "
                            + evidence.requestedView(node))
                    .rule("view-forgotten")
                    .nodes(node)
                    .term(log.view());
        }
        if (log.checkpoint() < announcedCheckpoints[node]) {
            throw violation("replica " + node + " restarted without the checkpoint that it announced at batch "
                            + announcedCheckpoints[node])
                    .rule("checkpoint-forgotten")
                    .nodes(node)
                    .index(announcedCheckpoints[node]);
        }
        Memory memory = new Memory(log.prepared(), log.prePrepared());
        long last = Math.min(log.low() + log.watermarkDistance(), evidence.highest());
        for (long sequence = log.low() + 1; sequence <= last; sequence++) {
            for (Vote vote : evidence.votes(sequence)) {
                // a primary's vote may be a choice in its new-view message, which it need not have accepted
                boolean mayBeChoice = vote.kind() == MessageKind.PREPARE
                        && RequiredPrimary.of(vote.view(), quorums.replicas()) == node
                        && (vote.view() < log.view() || sequence <= log.lastChosen());
                if (vote.replicas().get(node)
                        && !mayBeChoice
                        && (vote.view() > log.view() || !memory.has(sequence, vote))) {
                    throw forgotten(node, "restarted in view " + log.view(), sequence, vote)
                            .rule("vote-forgotten");
                }
            }
        }
    }

    private InvariantViolation forgotten(int node, String occasion, long sequence, Vote vote) {
        return violation("replica " + node + " " + occasion + " without its vote to "
                        + (vote.kind() == MessageKind.COMMIT ? "commit" : "prepare") + " batch " + sequence
                        + " in view " + vote.view())
                .nodes(node)
                .index(sequence)
                .term(vote.view());
    }

    /** The sets P and Q, by sequence number. */
    private static final class Memory {
        private final Map<Long, Prepared> prepared = new TreeMap<>();
        private final Map<Long, List<PrePrepared>> prePrepared = new TreeMap<>();

        Memory(List<Prepared> p, List<PrePrepared> q) {
            p.forEach(entry -> prepared.put(entry.sequence(), entry));
            q.forEach(entry -> prePrepared
                    .computeIfAbsent(entry.sequence(), unseen -> new ArrayList<>(1))
                    .add(entry));
        }

        /** Returns whether there is an entry for the vote, or one of a later view that supersedes it. */
        boolean has(long sequence, Vote vote) {
            if (vote.kind() == MessageKind.COMMIT) {
                Prepared entry = prepared.get(sequence);
                return entry != null
                        && (entry.view() > vote.view()
                                || (entry.view() == vote.view() && entry.digest() == vote.digest()));
            }
            return prePrepared.getOrDefault(sequence, List.of()).stream()
                    .anyMatch(entry -> entry.digest() == vote.digest() && entry.view() >= vote.view());
        }
    }
}
