package dev.lockstep.pbft.invariants;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.Undecided;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.LookupOnly;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.pbft.ClientMessage.Request;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.PromiseEvent;
import dev.lockstep.pbft.Quorums;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Checks that a replica serves an unordered read only from committed state that reflects every reply it has sent, even
 * before a crash (thesis §5.1.3). Reads depend on this, because the reply quorums of a write and a later read may
 * intersect in only one correct replica.
 */
@LookupOnly("places are found by lane")
public final class ReadsAreUpToDate implements Invariant {

    private static final long NONE = -1;

    private final FaultyReplicas faulty;
    private final State[] states;
    /** The last executed request, by client and lane. */
    private final Map<Long, ExecutedRequest> lastRequests = new HashMap<>();

    private long executedUpTo;
    private long reads;

    /** Creates the check for one run. */
    public ReadsAreUpToDate(Quorums quorums) {
        faulty = new FaultyReplicas(quorums);
        states = Stream.generate(State::new).limit(quorums.replicas()).toArray(State[]::new);
    }

    @Override
    public String name() {
        return "reads-are-up-to-date";
    }

    @Override
    public List<Undecided> undecided() {
        return faulty.undecided(name());
    }

    @Override
    public Examined examined() {
        return Examined.of(reads, "unordered reads");
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(
                NodeLifecycle.class,
                PbftEvent.Executed.class,
                PbftEvent.ExecutedTentatively.class,
                PbftEvent.TakenBack.class,
                PbftEvent.StateTransferred.class,
                PbftEvent.Recovered.class,
                PbftEvent.RecoveryCompleted.class,
                PbftEvent.ReadAnswered.class,
                PromiseEvent.ReadsBlocked.class,
                PbftEvent.Believed.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        faulty.observe(node, event);
        if (event instanceof PbftEvent.Believed believed) {
            recordReplies(node, believed);
            return;
        }
        if (node < 0 || node >= states.length || event instanceof NodeLifecycle) {
            return;
        }
        State state = states[node];
        if (event instanceof PbftEvent.Recovered recovered) {
            state.restart(recovered.sequence());
            return;
        }
        state.advanceTime(timeNanos);
        if (event instanceof PbftEvent.Executed executed) {
            state.moveTo(timeNanos, executed.sequence());
            if (executed.sequence() > executedUpTo && !faulty.wasFaulty(node)) {
                recordRequests(executed);
            }
        } else if (event instanceof PbftEvent.StateTransferred transferred) {
            state.moveTo(timeNanos, transferred.sequence());
        } else if (event instanceof PbftEvent.ExecutedTentatively executed) {
            state.tentative = executed.sequence();
            state.queueReplies(timeNanos, executed.sequence());
        } else if (event instanceof PbftEvent.TakenBack) {
            state.tentative = NONE;
        } else if (event instanceof PbftEvent.ReadAnswered && !faulty.areTooMany() && !faulty.wasFaulty(node)) {
            check(node, state);
        } else if (event instanceof PromiseEvent.ReadsBlocked blocked
                && !faulty.areTooMany()
                && !faulty.wasFaulty(node)
                && blocked.sequence() < state.replied) {
            throw violation("replica " + node + " would serve reads from its state after batch " + blocked.sequence()
                            + ", although it had sent replies for batch " + state.replied)
                    .rule("replies-forgotten")
                    .nodes(node)
                    .index(blocked.sequence(), state.replied);
        }
    }

    private void recordRequests(PbftEvent.Executed executed) {
        executedUpTo = executed.sequence();
        for (int i = 0; i < executed.batch().size(); i++) {
            // skip duplicates, which have no effect and were answered earlier
            if (executed.outcome(i) != 0) {
                Request request = executed.batch().request(i);
                lastRequests.put(
                        lane(request.client(), request.lane()),
                        new ExecutedRequest(request.timestamp(), executed.sequence()));
            }
        }
    }

    /**
     * Records that the replicas in a client's reply certificate have sent their replies, even if they crashed since.
     */
    private void recordReplies(int client, PbftEvent.Believed believed) {
        ExecutedRequest request = lastRequests.get(lane(client, believed.lane()));
        if (believed.ordered() && request != null && request.timestamp == believed.timestamp()) {
            BitSet replicas = believed.committed();
            for (int replica = replicas.nextSetBit(0); replica >= 0; replica = replicas.nextSetBit(replica + 1)) {
                states[replica].replied = Math.max(states[replica].replied, request.sequence);
            }
        }
    }

    private static long lane(int client, int lane) {
        return (long) client << Integer.SIZE | lane;
    }

    private void check(int node, State state) {
        reads++;
        if (state.tentative != NONE) {
            throw violation("replica " + node + " served a read from a state that includes batch " + state.tentative
                            + ", which it has not committed")
                    .rule("uncommitted-state")
                    .nodes(node)
                    .index(state.tentative);
        } else if (state.committed < state.replied) {
            throw violation("replica " + node + " served a stale read from its state after batch " + state.committed
                            + ", although it had sent replies for batch " + state.replied)
                    .rule("stale-state")
                    .nodes(node)
                    .index(state.committed, state.replied);
        }
    }

    /** A request's timestamp and the sequence number of its batch. */
    private record ExecutedRequest(long timestamp, long sequence) {}

    /** The observed state of one replica. */
    private static final class State {

        /** The last committed batch that the state reflects. */
        private long committed;
        /** The tentatively executed batch that the state reflects, or {@link #NONE}. */
        private long tentative = NONE;
        /** The last batch for which the replica has sent replies. */
        private long replied;
        /** The last batch whose replies will be sent when the replica's current step completes. */
        private long replying;

        private long replyingNanos;

        /**
         * Marks the pending replies as sent if time has advanced. A step's messages leave once its disk and CPU work is
         * done, and only then does the next step begin.
         */
        void advanceTime(long timeNanos) {
            if (timeNanos > replyingNanos) {
                replied = Math.max(replied, replying);
            }
        }

        void queueReplies(long timeNanos, long sequence) {
            replying = Math.max(replying, sequence);
            replyingNanos = timeNanos;
        }

        void moveTo(long timeNanos, long sequence) {
            committed = sequence;
            tentative = NONE;
            queueReplies(timeNanos, sequence);
        }

        void restart(long sequence) {
            committed = sequence;
            tentative = NONE;
            replying = replied;
        }
    }
}
