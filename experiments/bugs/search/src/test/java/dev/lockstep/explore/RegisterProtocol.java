package dev.lockstep.explore;

import dev.lockstep.check.Invariant;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Measure;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.protocol.Value;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A third-party get/put store on replica 0 that implements none of the optional methods of {@link Protocol}. */
public class RegisterProtocol implements Protocol<RegisterProtocol.Options> {

    /** Options: whether reads return the stored value, and whether the server works after a restart. */
    public record Options(boolean correctReads, boolean survivesRestart, Duration retryTimeout) {}

    private enum Retry implements Timer {
        PENDING
    }

    private record Request(long id, Operation operation) implements Message {
        @Override
        public int sizeBytes() {
            return operation.sizeBytes();
        }

        @Override
        public long contentHash() {
            return id;
        }
    }

    private record Response(long id, Outcome outcome) implements Message {
        @Override
        public int sizeBytes() {
            return 8;
        }

        @Override
        public long contentHash() {
            return id;
        }
    }

    @Override
    public String name() {
        return "register";
    }

    @Override
    public String description() {
        return "a get/put store on one server";
    }

    @Override
    public Options defaultOptions() {
        return new Options(true, true, Duration.ofMillis(100));
    }

    @Override
    public void validate(Options options, Cluster cluster) {}

    @Override
    public Node replica(Options options, Cluster cluster, NodeContext context) {
        return new Server(
                options, !options.survivesRestart() && context.storage().endPosition() > 0);
    }

    @Override
    public Node client(Options options, Cluster cluster, NodeContext context) {
        return new Client(options, new TreeMap<>());
    }

    @Override
    public List<Invariant> invariants(Options options, Cluster cluster) {
        return List.of();
    }

    @Override
    public List<Measure> measures(Options options, Cluster cluster) {
        return List.of();
    }

    private static final class Server implements Node {
        private final Options options;
        private final boolean isStuck;
        private final Map<String, Value> values = new TreeMap<>();
        private final Set<Long> applied = new TreeSet<>();

        Server(Options options, boolean isStuck) {
            this.options = options;
            this.isStuck = isStuck;
        }

        @Override
        public void start(NodeContext context) {
            for (long position = 0; position < context.storage().endPosition(); position++) {
                apply((Request) context.storage().read(position));
            }
            context.storage().force();
        }

        @Override
        public void receive(NodeContext context, int from, Message message) {
            if (isStuck || !(message instanceof Request request)) {
                return;
            }
            Outcome outcome = Outcome.DONE;
            if (request.operation() instanceof KeyValueOperation.Get get) {
                outcome = new Outcome(true, options.correctReads() ? values.get(get.key()) : Value.of("garbage"));
            } else if (!applied.contains(request.id())) {
                apply(request);
                context.storage().append(request, request.sizeBytes());
                context.storage().force();
            }
            context.send(from, new Response(request.id(), outcome));
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {}

        /** Throws on any write but a put. */
        private void apply(Request request) {
            KeyValueOperation.Put put = (KeyValueOperation.Put) request.operation();
            values.put(put.key(), put.value());
            applied.add(request.id());
        }
    }

    private record Client(Options options, Map<Long, Request> pending) implements Node {
        @Override
        public void start(NodeContext context) {
            context.setTimer(Retry.PENDING, options.retryTimeout());
        }

        @Override
        public void receive(NodeContext context, int from, Message message) {
            if (message instanceof Invoke invoke) {
                Request request = new Request(invoke.operationId(), invoke.operation());
                pending.put(request.id(), request);
                context.send(0, request);
            } else if (message instanceof Response response && pending.remove(response.id()) != null) {
                context.emit(new ClientEvent.Succeeded(response.id(), response.outcome()));
            }
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {
            pending.values().forEach(request -> context.send(0, request));
            start(context);
        }
    }
}
