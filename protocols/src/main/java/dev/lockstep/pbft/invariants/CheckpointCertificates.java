package dev.lockstep.pbft.invariants;

import dev.lockstep.pbft.CodedNewView;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.PromiseEvent;
import dev.lockstep.pbft.ViewMessage.Held;
import dev.lockstep.pbft.ViewMessage.ViewChange;
import java.util.BitSet;
import java.util.Comparator;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a replica has received matching checkpoint messages from a quorum before a checkpoint becomes stable
 * (OSDI'99 §4.3), and from f + 1 replicas before it fetches one (thesis §5.3.2), unless a view starts from that
 * checkpoint. Its view-change message must report its stable and its latest checkpoint (TOCS §4.5.1).
 */
final class CheckpointCertificates extends PbftInvariant {
    private final int quorum;
    private final int weak;
    private final FaultyReplicas faulty;

    /** Null for a replica that has not reported the log with which it started. */
    private final @Nullable State[] states;

    CheckpointCertificates(int replicas, int f, FaultyReplicas faulty) {
        super(
                "checkpoints-are-certified",
                PbftEvent.CheckpointTaken.class,
                PbftEvent.CheckpointStable.class,
                PbftEvent.NewViewAccepted.class);
        quorum = (replicas + f) / 2 + 1;
        weak = f + 1;
        this.faulty = faulty;
        states = new State[replicas];
    }

    @Override
    boolean isLemma() {
        return true;
    }

    @Override
    void checkPromise(int node, PromiseEvent event) {
        if (event instanceof PromiseEvent.LogRecovered log) {
            states[node] = new State(log.low(), log.checkpoint());
        }
        State state = states[node];
        if (state == null || faulty.wasFaulty(node)) {
            return;
        }
        if (event instanceof PromiseEvent.CheckpointReceived vote) {
            state.voters(vote.sequence(), vote.digest()).set(vote.sender());
        } else if (event instanceof PromiseEvent.FetchStarted fetch) {
            require(node, "fetches", fetch.sequence(), state.voters(fetch.sequence(), fetch.digest()), weak);
        } else if (event instanceof PromiseEvent.ViewChangeBuilt built) {
            checkReport(node, state, built.message());
        }
    }

    @Override
    void check(int node, PbftEvent event) {
        State state = states[node];
        if (state == null || faulty.wasFaulty(node)) {
            return;
        }
        if (event instanceof PbftEvent.CheckpointTaken taken) {
            state.latest = taken.sequence();
        } else if (event instanceof PbftEvent.NewViewAccepted accepted) {
            // NewViewFollows and NewViewIsProved check the support for these
            if (accepted.newView() instanceof CodedNewView coded) {
                state.certify(coded.stable(), quorum);
            } else {
                accepted.viewChanges()
                        .forEach(message -> state.certify(message.checkpoints().get(0), quorum));
            }
        } else if (event instanceof PbftEvent.CheckpointStable stable) {
            BitSet voters = state.voters(stable.sequence(), stable.digest());
            voters.set(node);
            require(node, "stabilizes", stable.sequence(), voters, quorum);
            state.stable = stable.sequence();
            state.votes
                    .headMap(new Held(stable.sequence(), Long.MAX_VALUE), true)
                    .clear();
        }
    }

    private void require(int node, String action, long sequence, BitSet voters, int needed) {
        if (voters.cardinality() < needed) {
            throw violation("replica " + node + " " + action + " the checkpoint at batch " + sequence
                            + " with the votes of replicas " + voters + ", but needs " + needed)
                    .rule("too-few-votes")
                    .nodes(node)
                    .index(sequence);
        }
    }

    private void checkReport(int node, State state, ViewChange message) {
        long latest = message.checkpoints().getLast().sequence();
        if (message.stableSequence() != state.stable || latest != state.latest) {
            throw violation("replica " + node + " requests view " + message.view() + " with checkpoints "
                            + message.stableSequence() + " to " + latest + ", but has " + state.stable + " to "
                            + state.latest)
                    .rule("checkpoints-misreported")
                    .nodes(node)
                    .term(message.view());
        }
    }

    /** What the events of one replica show since its last start. */
    private static final class State {
        private final TreeMap<Held, BitSet> votes =
                new TreeMap<>(Comparator.comparingLong(Held::sequence).thenComparingLong(Held::digest));

        private long stable;
        private long latest;

        State(long stable, long latest) {
            this.stable = stable;
            this.latest = latest;
        }

        void certify(Held checkpoint, int quorum) {
            voters(checkpoint.sequence(), checkpoint.digest()).set(0, quorum);
        }

        BitSet voters(long sequence, long digest) {
            return votes.computeIfAbsent(new Held(sequence, digest), unseen -> new BitSet());
        }
    }
}
