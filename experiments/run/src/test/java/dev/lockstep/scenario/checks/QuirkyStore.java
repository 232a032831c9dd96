package dev.lockstep.scenario.checks;

import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Storage;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.protocol.RecordMessage;
import dev.lockstep.protocol.Value;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A register on node 0 whose clients retry until they have a response. Its quirks show only in a calm phase. */
public final class QuirkyStore implements Protocol<QuirkyStore.Options> {

    private static final Duration RETRY = Duration.ofMillis(200);

    /** How the store differs from a correct one. */
    public enum Quirk {
        NONE,
        /** A client resends all its requests at a fixed interval, and accepts only the response to the latest attempt. */
        RETRY_STORM,
        /** The server accepts a request every 100 ms, and rejects the others. */
        RATE_LIMIT,
        /** The server loses its data in a restart. */
        FORGETS,
        /** The server throws when it restarts. */
        THROWS
    }

    /** Options. */
    public record Options(Quirk quirk, boolean declaresRejections) {}

    private record Call(
            long id, long sentNanos, String key, @Nullable Value value) implements RecordMessage {}

    private record Reply(
            long id,
            long sentNanos,
            boolean isAccepted,
            @Nullable Value value) implements RecordMessage {}

    private enum Tick implements Timer {
        RETRY
    }

    @Override
    public String name() {
        return "quirky";
    }

    @Override
    public Options defaultOptions() {
        return new Options(Quirk.NONE, false);
    }

    @Override
    public Set<OperationKind> operations() {
        return EnumSet.of(OperationKind.GET, OperationKind.PUT);
    }

    @Override
    public boolean isLinearizable(Options options, Cluster cluster) {
        return true;
    }

    @Override
    public boolean rejectsRequests(Options options, Cluster cluster) {
        return options.declaresRejections();
    }

    @Override
    public List<Duration> timeouts(Options options) {
        return List.of(RETRY);
    }

    @Override
    public Node replica(Options options, Cluster cluster, NodeContext context) {
        return new Server(options.quirk());
    }

    @Override
    public Node client(Options options, Cluster cluster, NodeContext context) {
        return new Client(options.quirk());
    }

    private static final class Server implements Node {
        private final Quirk quirk;
        private final Map<String, Value> cache = new TreeMap<>();
        private long acceptsNanos;

        Server(Quirk quirk) {
            this.quirk = quirk;
        }

        @Override
        public void start(NodeContext context) {
            if (quirk == Quirk.THROWS
                    && context.monotonicNanos() > Duration.ofSeconds(2).toNanos()) {
                throw new IllegalStateException("cannot restart");
            }
        }

        @Override
        public void receive(NodeContext context, int from, Message message) {
            Call call = (Call) message;
            boolean isAccepted = quirk != Quirk.RATE_LIMIT || context.monotonicNanos() >= acceptsNanos;
            Storage storage = context.storage();
            if (isAccepted) {
                acceptsNanos = context.monotonicNanos() + 100_000_000;
                if (call.value != null && storage.get("done " + call.id, Integer.class) == null) {
                    storage.put("done " + call.id, 1, 4);
                    storage.put(call.key, call.value, 4);
                    storage.force();
                    cache.put(call.key, call.value);
                }
            }
            Value value = quirk == Quirk.FORGETS ? cache.get(call.key) : storage.get(call.key, Value.class);
            context.send(from, new Reply(call.id, call.sentNanos, isAccepted, value));
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {}
    }

    private static final class Client implements Node {
        private final Quirk quirk;
        private final Map<Long, Call> pending = new TreeMap<>();

        Client(Quirk quirk) {
            this.quirk = quirk;
        }

        @Override
        public void start(NodeContext context) {
            context.setTimer(Tick.RETRY, RETRY);
        }

        @Override
        public void receive(NodeContext context, int from, Message message) {
            if (message instanceof Invoke invoke) {
                KeyValueOperation operation = (KeyValueOperation) invoke.operation();
                Value value = operation instanceof KeyValueOperation.Put put ? put.value() : null;
                send(context, new Call(invoke.operationId(), 0, operation.key(), value));
            } else if (message instanceof Reply reply) {
                Call call = pending.get(reply.id);
                if (call != null && (quirk != Quirk.RETRY_STORM || call.sentNanos == reply.sentNanos)) {
                    pending.remove(reply.id);
                    context.emit(completion(call, reply));
                }
            }
        }

        private static ClientEvent completion(Call call, Reply reply) {
            if (!reply.isAccepted) {
                return new ClientEvent.Failed(call.id, "too many requests");
            }
            return new ClientEvent.Succeeded(
                    call.id, call.value == null ? new Outcome(true, reply.value) : Outcome.DONE);
        }

        private void send(NodeContext context, Call call) {
            Call attempt = new Call(call.id, context.monotonicNanos(), call.key, call.value);
            pending.put(call.id, attempt);
            context.send(0, attempt);
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {
            pending.values().stream()
                    .filter(call -> context.monotonicNanos() - call.sentNanos >= RETRY.toNanos())
                    .limit(quirk == Quirk.RETRY_STORM ? Long.MAX_VALUE : 1)
                    .toList()
                    .forEach(call -> send(context, call));
            context.setTimer(Tick.RETRY, RETRY);
        }
    }
}
