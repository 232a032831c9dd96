package dev.lockstep.scenario;

import com.google.common.primitives.Longs;
import dev.lockstep.check.Examined;
import dev.lockstep.check.History;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.Judgement;
import dev.lockstep.check.Linearizability;
import dev.lockstep.check.Undecided;
import dev.lockstep.model.Answer;
import dev.lockstep.model.Call;
import dev.lockstep.model.CounterModel;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import dev.lockstep.replication.StateMachine;
import java.util.List;

/** A replicated service other than a key-value store, checked as the manual advises. */
public final class Counters {

    private Counters() {}

    /** Every write increments the count, and every operation returns it. */
    public static class Correct implements StateMachine {
        long count;

        @Override
        public byte[] apply(byte[] command) {
            count++;
            return snapshot();
        }

        @Override
        public byte[] query(byte[] query) {
            return snapshot();
        }

        @Override
        public byte[] snapshot() {
            return Longs.toByteArray(count);
        }

        @Override
        public void restore(byte[] snapshot) {
            count = Longs.fromByteArray(snapshot);
        }

        @Override
        public byte[] encode(KeyValueOperation operation) {
            return new byte[0];
        }

        @Override
        public Outcome decode(KeyValueOperation operation, byte[] result) {
            return new Outcome(true, Value.of(Long.toString(Longs.fromByteArray(result))));
        }
    }

    /** Wraps around on every replica alike, so only the responses show the bug. */
    public static final class Overflowing extends Correct {
        @Override
        public byte[] apply(byte[] command) {
            count %= 100;
            return super.apply(command);
        }
    }

    /** Checks the responses against {@link CounterModel}. */
    public static final class Check implements Invariant {
        private final History<Call, Answer> history = new History<>();
        private List<Judgement.Open> open = List.of();
        private long responses;

        @Override
        public String name() {
            return "linearizable-counter";
        }

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {
            if (event instanceof ClientEvent.Invoked invoked) {
                Call call = new Call(invoked.operation().isReadOnly() ? "read" : "inc");
                history.invoke(invoked.operationId(), node, timeNanos, call);
            } else if (event instanceof ClientEvent.Succeeded succeeded) {
                long count = Long.parseLong(succeeded.outcome().value().text());
                history.ok(succeeded.operationId(), timeNanos, Answer.of(count));
                responses++;
            } else if (event instanceof ClientEvent.Failed failed) {
                history.fail(failed.operationId(), timeNanos);
            }
        }

        @Override
        public void finish(long endNanos) {
            Judgement<Call, Answer> judgement =
                    new Linearizability<>(new CounterModel(), 1_000_000).judge(history, null);
            if (judgement.contradiction() != null) {
                throw violation("no order explains " + judgement.contradiction().unexplained());
            }
            open = judgement.open();
        }

        @Override
        public List<Undecided> undecided() {
            return open.stream()
                    .map(part ->
                            new Undecided(name(), "the counter", part.operations(), "the search reached its limit"))
                    .toList();
        }

        @Override
        public Examined examined() {
            return Examined.of(responses, "responses");
        }
    }
}
