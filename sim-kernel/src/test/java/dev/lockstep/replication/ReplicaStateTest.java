package dev.lockstep.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.KeyValueOperation.Append;
import dev.lockstep.protocol.KeyValueOperation.CompareAndSet;
import dev.lockstep.protocol.KeyValueOperation.Delete;
import dev.lockstep.protocol.KeyValueOperation.Get;
import dev.lockstep.protocol.KeyValueOperation.Put;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import dev.lockstep.replication.ClientMessage.Answer;
import dev.lockstep.replication.ClientMessage.Refusal;
import dev.lockstep.replication.ClientMessage.Request;
import dev.lockstep.replication.ReplicaEvent.Applied;
import dev.lockstep.replication.ReplicaEvent.SnapshotInstalled;
import dev.lockstep.replication.ReplicaEvent.SnapshotTaken;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicaStateTest {

    private static final int CLIENT = 7;
    private static final Value A = Value.of("a");
    private static final Value B = new Value("bé", 1000);

    private final List<ProtocolEvent> events = new ArrayList<>();
    private ReplicaState state = named(ReplicationProtocol.KEY_VALUE);
    private long index;

    private ReplicaState named(String className) {
        return ReplicaState.of(className, getClass().getClassLoader(), events::add);
    }

    private ClientMessage apply(long id, long firstUnanswered, KeyValueOperation operation) {
        Request request = new Request(id, 1, firstUnanswered, operation);
        return state.reply(request, state.apply(++index, state.command(CLIENT, request)));
    }

    private Outcome execute(KeyValueOperation operation) {
        return ((Answer) apply(index, index, operation)).outcome();
    }

    private Value read() {
        Request request = new Request(99, 1, 99, new Get("k"));
        return ((Answer) state.reply(request, state.query(state.command(CLIENT, request))))
                .outcome()
                .value();
    }

    @Test
    void everyOperationHasTheOutcomeOfTheKeyValueModel() {
        assertThat(execute(new Get("k"))).isEqualTo(new Outcome(true, null));
        assertThat(execute(new CompareAndSet("k", null, A))).isEqualTo(new Outcome(true, null));
        assertThat(execute(new CompareAndSet("k", B, B))).isEqualTo(new Outcome(false, A));
        assertThat(execute(new Append("k", B))).isEqualTo(Outcome.DONE);
        assertThat(execute(new Get("k"))).isEqualTo(new Outcome(true, A.append(B)));
        assertThat(execute(new Put("k", B))).isEqualTo(Outcome.DONE);
        assertThat(execute(new CompareAndSet("k", B, A))).isEqualTo(new Outcome(true, B));
        assertThat(execute(new Delete("k"))).isEqualTo(Outcome.DONE);
        assertThat(read()).isNull();
    }

    @Test
    void aCommandIsAsLargeAsItsValue() {
        assertThat(state.command(CLIENT, new Request(0, 1, 0, new Put("k", B))).length)
                .isBetween(1000, 1100);
    }

    @Test
    void aRetriedWriteTakesEffectOnceAndRepeatsItsResult() {
        ClientMessage first = apply(0, 0, new CompareAndSet("k", null, A));
        apply(1, 0, new Append("k", A));

        assertThat(apply(0, 0, new CompareAndSet("k", null, A))).isEqualTo(first);
        assertThat(apply(1, 0, new Append("k", A))).isEqualTo(new Answer(1, Outcome.DONE));
        assertThat(read().text()).isEqualTo("aa");
        assertThat(events)
                .filteredOn(Applied.class::isInstance)
                .extracting(event -> ((Applied) event).operationId())
                .containsExactly(0L, 1L, Applied.NO_OPERATION, Applied.NO_OPERATION);
    }

    @Test
    void aWriteThatTheClientNoLongerAwaitsIsNeitherExecutedNorAcknowledged() {
        apply(5, 5, new Append("k", A));

        assertThat(apply(4, 4, new Append("k", B))).isInstanceOf(Refusal.class);
        assertThat(read()).isEqualTo(A);
    }

    @Test
    void sessionsDoNotGrowWithTheNumberOfWrites() {
        execute(new Put("k", A));
        int size = state.snapshot().length;
        for (int i = 0; i < 100; i++) {
            execute(new Put("k", A));
        }

        assertThat(state.snapshot()).hasSize(size);
    }

    @Test
    void aSnapshotReplacesValuesAndSessions() {
        apply(0, 0, new Append("k", A));
        apply(5, 5, new Append("k", B));
        byte[] snapshot = state.snapshot();
        SnapshotTaken taken = (SnapshotTaken) events.get(2);
        state = named(ReplicationProtocol.KEY_VALUE);
        apply(9, 9, new Put("other", A));

        state.restore(snapshot);

        assertThat(events).last().isEqualTo(new SnapshotInstalled(2, taken.stateHash()));
        apply(0, 0, new Append("k", A));
        assertThat(apply(5, 5, new Append("k", B))).isEqualTo(new Answer(5, Outcome.DONE));
        assertThat(read()).isEqualTo(A.append(B));
    }

    @Test
    void aTruncatedSnapshotIsRejected() {
        execute(new Put("k", B));
        byte[] truncated = Arrays.copyOf(state.snapshot(), 500);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> state.restore(truncated))
                .withMessageStartingWith("corrupted data");
    }

    @Test
    void aWriteIsRejectedOnTheReadPath() {
        byte[] write = state.command(CLIENT, new Request(0, 1, 0, new Put("k", A)));

        assertThatIllegalArgumentException().isThrownBy(() -> state.query(write));
    }

    @ParameterizedTest
    @CsvSource({
        "no.Such, must be the binary name of a class on the class path",
        "java.lang.String, must implement dev.lockstep.replication.StateMachine",
        "dev.lockstep.replication.StateMachine, must be a public class that is not abstract"
    })
    void aClassThatIsNoStateMachineIsRejected(String className, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> named(className))
                .withMessage("stateMachine=" + className + " " + reason);
    }
}
