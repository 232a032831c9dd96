package dev.lockstep.pbft.invariants;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.Undecided;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.Quorums;
import dev.lockstep.pbft.ViewChangeResumed;
import dev.lockstep.protocol.Synchrony;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks that retransmission (thesis §5.2) brings a correct replica up to date with the other replicas in its active
 * view, even if messages were lost and no new requests arrive. The check applies only if the primary and a quorum,
 * counting the lagging replica, are correct and active in that view. All clients must also be correct, because a
 * request that only some replicas can authenticate may need a view change. It does not run with proactive recovery.
 */
public final class ParticipantsKeepUp implements Invariant {

    private final Quorums quorums;
    private final FaultyReplicas faulty;
    private final long boundNanos;
    private final Participant[] participants;
    private long quietSinceNanos;
    private boolean isChecked;
    private boolean hasByzantineClient;
    private long quietPeriods;

    /**
     * Creates the check for one run.
     *
     * @param bound the maximum time that one retransmission step may take
     */
    public ParticipantsKeepUp(Quorums quorums, Synchrony synchrony, Duration bound) {
        this.quorums = quorums;
        faulty = new FaultyReplicas(quorums);
        boundNanos = bound.toNanos();
        quietSinceNanos = synchrony.since().toNanos();
        participants =
                Stream.generate(Participant::new).limit(quorums.replicas()).toArray(Participant[]::new);
    }

    @Override
    public String name() {
        return "participants-keep-up";
    }

    @Override
    public List<Undecided> undecided() {
        return faulty.undecided(name());
    }

    @Override
    public Examined examined() {
        return hasByzantineClient && quietPeriods == 0
                ? Examined.nothing("a client is Byzantine")
                : Examined.of(quietPeriods, "quiet periods after an execution");
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        checkIfQuiet(timeNanos);
        faulty.observe(node, event);
        if (node < 0 || node >= participants.length) {
            hasByzantineClient |= node > 0 && faulty.isByzantine(node);
            return;
        }
        if (participants[node].observe(event)) {
            quietSinceNanos = Math.max(quietSinceNanos, timeNanos);
            isChecked = false;
        }
    }

    @Override
    public void finish(long endNanos) {
        checkIfQuiet(endNanos);
    }

    private void checkIfQuiet(long timeNanos) {
        if (isChecked || hasByzantineClient || timeNanos - quietSinceNanos <= boundNanos || faulty.areTooMany()) {
            return;
        }
        isChecked = true;
        quietPeriods += Stream.of(participants).anyMatch(participant -> participant.executed > 0) ? 1 : 0;
        for (int replica = 0; replica < participants.length; replica++) {
            Participant participant = participants[replica];
            Participant primary = participants[RequiredPrimary.of(participant.view, quorums.replicas())];
            if (participates(replica, participant.view)
                    && participant.executed < primary.executed
                    && canCatchUp(participant, primary)) {
                throw violation("replica " + replica + " has executed " + participant.executed + " batches of view "
                                + participant.view
                                + " and its primary " + primary.executed + ", and nothing has happened for "
                                + boundNanos / NANOS_PER_SECOND + " s")
                        .rule("replica-lags")
                        .nodes(replica)
                        .index(participant.executed, primary.executed)
                        .term(participant.view);
            }
        }
    }

    /** Returns whether the primary and enough other active replicas have executed the batches that a replica lacks. */
    private boolean canCatchUp(Participant participant, Participant primary) {
        int helpers = 0;
        for (int other = 0; other < participants.length; other++) {
            helpers +=
                    participates(other, participant.view) && participants[other].executed >= primary.executed ? 1 : 0;
        }
        return participates(RequiredPrimary.of(participant.view, quorums.replicas()), participant.view)
                && helpers >= quorums.quorum() - 1;
    }

    private boolean participates(int replica, long view) {
        Participant participant = participants[replica];
        return participant.isUp && participant.isActive && participant.view == view && !faulty.wasFaulty(replica);
    }

    /** The observed state of one replica. */
    private static final class Participant {

        private long view;
        private long executed;
        private boolean isActive;
        private boolean isUp;

        /** Processes an event, and returns whether it counts as activity. */
        boolean observe(ProtocolEvent event) {
            if (event instanceof PbftEvent.Executed batch) {
                executed = batch.sequence();
            } else if (event instanceof PbftEvent.StateTransferred state) {
                executed = state.sequence();
            } else if (event instanceof PbftEvent.ViewEntered entered) {
                view = entered.view();
                isActive = true;
            } else if (event instanceof PbftEvent.ViewChangeStarted started) {
                view = started.view();
                isActive = false;
            } else if (event instanceof PbftEvent.Recovered recovered) {
                view = recovered.view();
                executed = recovered.sequence();
                isActive = true;
                isUp = true;
            } else if (event instanceof ViewChangeResumed) {
                isActive = false;
            } else if (event instanceof NodeLifecycle) {
                isUp &= !(event instanceof NodeLifecycle.Crashed);
            } else {
                return event instanceof PbftEvent.CheckpointStable || event instanceof PbftEvent.Committed;
            }
            return true;
        }
    }
}
