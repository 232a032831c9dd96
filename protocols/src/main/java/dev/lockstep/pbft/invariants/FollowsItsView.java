package dev.lockstep.pbft.invariants;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.PbftEvent.Chosen;
import dev.lockstep.pbft.PbftEvent.MessageKind;
import dev.lockstep.pbft.PromiseEvent;
import dev.lockstep.pbft.PromiseEvent.LogRecovered;
import dev.lockstep.pbft.SequenceTable;
import dev.lockstep.random.Mix;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a replica enters each view at most once and in order, and votes only in the view that it is in (OSDI'99
 * §4.4). Where the view orders a batch again, it accepts no other. It tentatively executes only a batch that it has
 * prepared in this view (thesis §5.1.2).
 */
final class FollowsItsView extends PbftInvariant {
    private final FaultyReplicas faulty;

    /** Null for a replica that has not reported the log with which it started. */
    private final @Nullable State[] states;

    FollowsItsView(int replicas, FaultyReplicas faulty) {
        super(
                "follows-its-view",
                PbftEvent.ViewChangeStarted.class,
                PbftEvent.ViewEntered.class,
                PbftEvent.Accepted.class,
                PbftEvent.Vouched.class,
                PbftEvent.ExecutedTentatively.class,
                PbftEvent.CheckpointStable.class);
        this.faulty = faulty;
        states = new State[replicas];
    }

    @Override
    boolean isLemma() {
        return true;
    }

    @Override
    void checkPromise(int node, PromiseEvent event) {
        if (event instanceof LogRecovered log) {
            states[node] = new State(log, states[node]);
        }
    }

    @Override
    void check(int node, PbftEvent event) {
        State state = states[node];
        if (state == null || faulty.wasFaulty(node)) {
            return;
        }
        if (event instanceof PbftEvent.Vouched vouched) {
            requireActive(node, state, vouched.view(), vouched.sequence());
            if (vouched.kind() == MessageKind.PREPARE) {
                state.prepared.set(vouched.sequence(), Mix.mix(vouched.view(), vouched.digest()));
            }
        } else if (event instanceof PbftEvent.Accepted accepted) {
            requireActive(node, state, accepted.view(), accepted.sequence());
            requireChosen(node, state, accepted);
        } else if (event instanceof PbftEvent.ExecutedTentatively executed) {
            if (state.prepared.get(executed.sequence()) != Mix.mix(state.view, executed.digest())) {
                throw broken(node, state, "executed batch " + executed.sequence() + " without preparing it")
                        .rule("tentative-not-prepared")
                        .index(executed.sequence());
            }
        } else if (event instanceof PbftEvent.CheckpointStable stable) {
            state.prepared.discardUpTo(stable.sequence());
        } else if (event instanceof PbftEvent.ViewChangeStarted started) {
            state.view = started.view();
            state.isWaiting = true;
        } else if (event instanceof PbftEvent.ViewEntered entered) {
            if (entered.view() < state.view || (entered.view() == state.view && state.isKnownActive())) {
                throw broken(node, state, "entered view " + entered.view()).rule("old-view-entered");
            }
            state.enter(entered);
        }
    }

    private void requireActive(int node, State state, long view, long sequence) {
        if (view != state.view || state.isWaiting) {
            throw broken(node, state, "advanced batch " + sequence + " of view " + view)
                    .rule("outside-its-view")
                    .index(sequence);
        }
    }

    private void requireChosen(int node, State state, PbftEvent.Accepted accepted) {
        PbftEvent.ViewEntered entered = state.entered;
        if (entered == null || entered.view() != accepted.view()) {
            return;
        }
        List<Chosen> chosen = entered.chosen();
        long position = accepted.sequence() - entered.stableSequence() - 1;
        if (position >= 0
                && position < chosen.size()
                && chosen.get((int) position).digest() != accepted.batch().digest()) {
            throw broken(node, state, "accepted a batch " + accepted.sequence() + " that its view did not choose")
                    .rule("choice-replaced")
                    .index(accepted.sequence());
        }
    }

    private InvariantViolation broken(int node, State state, String action) {
        return violation("replica " + node + " " + action + " while " + (state.isWaiting ? "waiting for" : "in")
                        + " view " + state.view)
                .nodes(node)
                .term(state.view);
    }

    /** What the events of one replica show since its last start. */
    private static final class State {
        /** A hash of the view and digest of each prepared batch. */
        private final SequenceTable prepared = new SequenceTable();

        private long view;
        private boolean isWaiting;
        private boolean hasEntered;
        private PbftEvent.@Nullable ViewEntered entered;

        State(LogRecovered log, @Nullable State before) {
            view = log.view();
            // a process that was killed before it reported a view may have stored another new-view message
            entered = before != null && before.hasEntered ? before.entered : null;
            prepared.discardUpTo(log.low());
            log.prepared().forEach(entry -> prepared.set(entry.sequence(), Mix.mix(entry.view(), entry.digest())));
        }

        /** After a restart, a replica may either be in its stored view or be waiting for it. */
        boolean isKnownActive() {
            return hasEntered && !isWaiting;
        }

        void enter(PbftEvent.ViewEntered event) {
            view = event.view();
            isWaiting = false;
            hasEntered = true;
            entered = event;
        }
    }
}
