package dev.lockstep.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.node.Damaged;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.QuorumRpc.Call;
import dev.lockstep.protocol.QuorumRpc.Reply;
import dev.lockstep.protocol.QuorumRpc.Request;
import dev.lockstep.testing.Effect;
import dev.lockstep.testing.RecordingContext;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class QuorumRpcTest {

    private record Ping() implements RecordMessage {}

    private static final Ping PING = new Ping();
    private static final Reply FIRST = new Reply(7, 1, PING);
    private static final Reply SECOND = new Reply(7, 2, PING);

    private final RecordingContext context = new RecordingContext(3);

    @Test
    void duplicateLateAndCorruptedRepliesDoNotCountTowardsAQuorum() {
        Node client = invoke(call -> ping(call, () -> ping(call, () -> call.succeed(Outcome.DONE))));
        Timer retry = timer();
        client.receive(context, 0, FIRST);
        client.receive(context, 1, FIRST);
        client.receive(context, 0, SECOND);
        client.receive(context, 0, SECOND);
        client.receive(context, 2, FIRST);
        client.receive(context, 1, new Damaged(SECOND));
        assertThat(context.emitted()).isEmpty();

        client.receive(context, 1, SECOND);
        client.receive(context, 2, SECOND);
        assertThat(context.emitted()).containsExactly(new ClientEvent.Succeeded(7, Outcome.DONE));
        assertThat(context.isSet(retry)).isFalse();
    }

    @Test
    void retriesGoToSilentReplicasWithBoundedBackoff() {
        Node client = invoke(call -> ping(call, () -> call.succeed(Outcome.DONE)));
        Timer retry = timer();
        client.receive(context, 1, FIRST);
        for (long nanos : new long[] {10, 20, 40, 80, 80}) {
            assertThat(context.remainingNanos(retry)).isEqualTo(nanos);
            context.clearEffects();
            context.expire(retry);
            client.timeout(context, retry);
            assertThat(context.sent()).extracting(Effect.Sent::to).containsExactly(0, 2);
        }
    }

    @Test
    void aStepThatDoesNothingOrTwoThingsIsAnError() {
        Consumer<Call> fail = call -> call.fail("unsupported");
        assertThatThrownBy(() -> invoke(call -> {})).hasMessageContaining("exactly one of");
        assertThatThrownBy(() -> invoke(fail.andThen(fail))).hasMessageContaining("exactly one of");
    }

    @Test
    void anUnreachableQuorumIsRejected() {
        assertThatThrownBy(() -> invoke(call -> call.broadcast(PING, 4, Ping.class, replies -> {})))
                .hasMessage("quorum=4 must be between 1 and 3");
    }

    @Test
    void aReplicaRepliesToIntactRequestsOnly() {
        Node replica = QuorumRpc.replica((node, request) -> request);
        replica.receive(context, 5, new Damaged(new Request(7, 1, PING)));
        replica.receive(context, 5, new Request(7, 2, PING));
        assertThat(context.sentTo(5)).containsExactly(SECOND);
    }

    private Node invoke(Consumer<Call> execute) {
        Node client = QuorumRpc.client(new Cluster(3, 1), Duration.ofNanos(10), execute);
        client.receive(context, NodeContext.ENVIRONMENT, new Invoke(7, new KeyValueOperation.Get("x")));
        return client;
    }

    private Timer timer() {
        return ((Effect.TimerSet) context.effects().getLast()).timer();
    }

    private static void ping(Call call, Runnable next) {
        call.broadcast(PING, 2, Ping.class, replies -> next.run());
    }
}
