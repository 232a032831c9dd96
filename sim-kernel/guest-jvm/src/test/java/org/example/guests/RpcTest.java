package org.example.guests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.RecordMessage;
import dev.lockstep.testing.Effect;
import dev.lockstep.testing.RecordingContext;
import dev.lockstep.threads.GuestProgram;
import dev.lockstep.threads.GuestServices;
import dev.lockstep.threads.RpcMessage;
import dev.lockstep.threads.ThreadedGuest;
import dev.lockstep.threads.guest.Rpc;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Two guests, between which the test delivers messages by hand. */
class RpcTest {

    /** Makes the guest call node 1. */
    public record Call(String kind, String text) implements RecordMessage {}

    /** The response to a call, or its exception. */
    public record Completed(String text) implements ProtocolEvent {}

    /** The guest under test. */
    public static final class Peer implements ThreadedGuest {
        private final CompletableFuture<byte[]> released = new CompletableFuture<>();
        private GuestServices services;
        private Rpc rpc;

        @Override
        public void start(GuestServices services) {
            this.services = services;
            rpc = new Rpc(services);
            rpc.handle("Echo", (from, request) -> CompletableFuture.completedFuture(request));
            rpc.handle("Block", (from, request) -> CompletableFuture.completedFuture(released.get()));
            rpc.handle("Release", (from, request) -> {
                released.complete(request);
                return released;
            });
            rpc.handle("Throw", (from, request) -> {
                throw new IOException("thrown");
            });
            rpc.handle("Fail", (from, request) -> CompletableFuture.failedFuture(new IOException("failed")));
            rpc.handle("Null", (from, request) -> CompletableFuture.failedFuture(new NullPointerException("detail")));
            rpc.handle("Assert", (from, request) -> CompletableFuture.failedFuture(new AssertionError("broken")));
        }

        @Override
        public void receive(int from, Message message) {
            if (!rpc.receive(from, message) && message instanceof Call call) {
                var unused = rpc.call(1, call.kind(), call.text().getBytes(UTF_8), Duration.ofSeconds(2))
                        .whenComplete((response, failure) -> services.emit(
                                new Completed(failure == null ? new String(response, UTF_8) : failure.toString())));
            }
        }
    }

    private final Host client = new Host(0);
    private final Host server = new Host(1);

    @AfterEach
    void exit() {
        client.context.exit();
        server.context.exit();
    }

    private Message call(String kind, String text) {
        return client.deliver(NodeContext.ENVIRONMENT, new Call(kind, text)).get(0);
    }

    private Message serve(Message request) {
        return server.deliver(0, request).get(0);
    }

    private List<String> completions() {
        return client.context.emitted(Completed.class).stream()
                .map(Completed::text)
                .toList();
    }

    @Test
    void repliesAreMatchedToTheirCallsInAnyOrder() {
        Message first = serve(call("Echo", "a"));
        Message second = serve(call("Echo", "b"));
        client.deliver(1, second);
        client.deliver(1, first);

        assertThat(completions()).containsExactly("b", "a");
    }

    @Test
    void messagesAreNamedSizedAndHashedByTheirContent() {
        Message request = call("Echo", "x".repeat(100));

        assertThat(List.of(request, serve(request), serve(call("Fail", ""))))
                .extracting(Message::kindName)
                .containsExactly("Echo", "EchoReply", "FailError");
        assertThat(request.sizeBytes()).isEqualTo(116);
        assertThat(new RpcMessage(RpcMessage.Type.REQUEST, 1, "Echo", new byte[] {1}).contentHash())
                .isNotEqualTo(new RpcMessage(RpcMessage.Type.REQUEST, 1, "Echo", new byte[] {2}).contentHash());
    }

    @Test
    void aMessageThatOptimizedCodeWouldOmitIsNotSent() {
        client.deliver(1, serve(call("Null", "")));

        assertThat(completions()).singleElement().asString().endsWith("java.lang.NullPointerException");
    }

    @Test
    void duplicatesAreIgnored() {
        Message request = call("Echo", "a");
        Message reply = serve(request);
        client.deliver(1, reply);
        client.deliver(1, reply);

        assertThat(server.deliver(0, request)).isEmpty();
        assertThat(completions()).containsExactly("a");
    }

    @Test
    void aCallTimesOutAndItsLateReplyIsIgnored() {
        Message reply = serve(call("Echo", "a"));
        client.expireTimer();
        client.deliver(1, reply);

        assertThat(Duration.ofNanos(client.context.monotonicNanos()).toMillis()).isEqualTo(2000);
        assertThat(completions())
                .singleElement()
                .asString()
                .endsWith("TimeoutException: Echo to node 1 timed out after 2000 ms");
    }

    @Test
    void aReplyToAnEarlierIncarnationIsIgnored() {
        Message stale = serve(call("Echo", "old"));
        client.restart();
        Message request = call("Echo", "new");
        client.deliver(1, stale);
        client.deliver(1, serve(request));

        assertThat(completions()).containsExactly("new");
    }

    @Test
    void aHandlerThatBlocksDoesNotDelayOthers() {
        assertThat(server.deliver(0, call("Block", ""))).isEmpty();

        assertThat(server.deliver(0, call("Release", "")))
                .extracting(Message::kindName)
                .containsExactlyInAnyOrder("BlockReply", "ReleaseReply");
    }

    @Test
    void exceptionsReachTheCaller() {
        for (String kind : List.of("Throw", "Fail", "Unknown")) {
            client.deliver(1, serve(call(kind, "")));
        }

        assertThat(completions())
                .containsExactly(
                        "java.io.IOException: Throw failed on node 1: java.io.IOException: thrown",
                        "java.io.IOException: Fail failed on node 1: java.io.IOException: failed",
                        "java.io.IOException: Unknown failed on node 1: no handler");
    }

    @Test
    void anErrorInAResponseFailsTheServer() {
        Message request = call("Assert", "");

        assertThatThrownBy(() -> server.deliver(0, request)).hasStackTraceContaining("broken");
    }

    private static final class Host {
        private final RecordingContext context;
        private Node node;

        Host(int id) {
            context = new RecordingContext(id);
            restart();
        }

        void restart() {
            context.exit();
            node = GuestProgram.of(Peer.class).node();
            node.start(context);
        }

        /** Returns what the node sent in response. */
        List<Message> deliver(int from, Message message) {
            int before = context.sent().size();
            node.receive(context, from, message);
            return context.sent().stream()
                    .skip(before)
                    .map(Effect.Sent::message)
                    .toList();
        }

        void expireTimer() {
            Effect.TimerSet set = (Effect.TimerSet) context.effects().stream()
                    .filter(Effect.TimerSet.class::isInstance)
                    .findFirst()
                    .orElseThrow();
            context.expire(set.timer());
            node.timeout(context, set.timer());
        }
    }
}
