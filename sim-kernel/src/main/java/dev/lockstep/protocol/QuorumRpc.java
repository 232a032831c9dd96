package dev.lockstep.protocol;

import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Ready-made nodes for protocols in which a client sends a request to all replicas and waits for a number of replies.
 * Delivery is at least once, so handling a request must be idempotent.
 */
public final class QuorumRpc {

    private QuorumRpc() {}

    /**
     * A client that passes each invoked operation to {@code execute}. It resends a request to the replicas that have not
     * replied, first after {@code retryTimeout} and then with exponential backoff up to 8 times that. It never gives up.
     */
    public static Node client(Cluster cluster, Duration retryTimeout, Consumer<Call> execute) {
        OptionChecks.requirePositive("retryTimeout", retryTimeout);
        return new QuorumClient(cluster.replicas(), retryTimeout.toNanos(), execute);
    }

    /**
     * A replica that replies to each request with the handler's result. A replica that needs timers, or messages from other
     * replicas, implements {@link Node} instead and sends {@link Request#reply} when it is ready.
     */
    public static Node replica(BiFunction<NodeContext, Message, Message> handler) {
        return new Replica(handler);
    }

    /** One client operation. {@code execute} and each reply callback call exactly one of broadcast, succeed and fail. */
    public interface Call {

        /** The operation to execute. */
        KeyValueOperation operation();

        /** Its id, which is unique among all clients of the run. */
        long id();

        /**
         * Sends a request to all replicas, and calls back once with the first replies of {@code quorum} different replicas.
         *
         * @throws IllegalArgumentException unless the quorum is between 1 and the number of replicas
         */
        <R extends Message> void broadcast(Message request, int quorum, Class<R> replyType, Consumer<List<R>> callback);

        /** Completes the operation with this result. */
        void succeed(Outcome outcome);

        /** Rejects the operation, which must not have had any effect. */
        void fail(String reason);
    }

    /** A request on the wire. {@code round} counts the broadcasts of the operation from 1. */
    public record Request(long operationId, int round, Message body) implements Message {

        /** The message that carries this response to the client. */
        public Reply reply(Message response) {
            return new Reply(operationId, round, response);
        }

        @Override
        public int sizeBytes() {
            return Long.BYTES + Integer.BYTES + body.sizeBytes();
        }

        @Override
        public String kindName() {
            return body.kindName();
        }
    }

    /** The reply to the {@link Request} with the same operation and round. */
    public record Reply(long operationId, int round, Message body) implements Message {

        @Override
        public int sizeBytes() {
            return Long.BYTES + Integer.BYTES + body.sizeBytes();
        }

        @Override
        public String kindName() {
            return body.kindName();
        }
    }

    private record Replica(BiFunction<NodeContext, Message, Message> handler) implements Node {

        @Override
        public void start(NodeContext context) {}

        @Override
        public void receive(NodeContext context, int from, Message message) {
            if (message instanceof Request request) {
                context.send(from, request.reply(handler.apply(context, request.body())));
            }
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {}
    }
}
