package dev.lockstep.canary;

import dev.lockstep.check.Invariant;
import dev.lockstep.gossip.Agreement;
import dev.lockstep.gossip.ConvergesWithin;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Measure;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.protocol.Synchrony;
import dev.lockstep.protocol.Value;
import dev.lockstep.statemachine.KeyValueStore;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A key-value store with one selectable defect. Node 0 serves clients from a durable log and announces the length of that log to
 * the other replicas. Like a minimal third-party protocol, it declares no invariants, execution order, quorum or metrics.
 */
public final class CanaryProtocol implements Protocol<CanaryProtocol.Options> {

    /** If this system property is set, the defect is off. It stands for the code as it was before a regression. */
    static final String REPAIRED = "lockstep.canary.repaired";

    private static final Duration PERIOD = Duration.ofMillis(50);
    private static final int PRIMARY = 0;

    /** What is wrong. */
    public enum Defect {
        NONE,
        WRONG_READS,
        LOST_WRITES,
        NO_PROGRESS,
        NEVER_CONVERGES,
        TEN_TIMES_SLOWER
    }

    /** The defect, and the interval at which clients repeat their requests. */
    public record Options(Defect defect, Duration retry) {
        boolean has(Defect one) {
            return defect == one && !Boolean.getBoolean(REPAIRED);
        }
    }

    private enum Tick implements Timer {
        TICK
    }

    private interface Small extends Message {
        @Override
        default int sizeBytes() {
            return 32;
        }
    }

    /** Travels back and forth until no detour is left. */
    record Request(Invoke invoke, int detours) implements Small {
        @Override
        public long contentHash() {
            return invoke.contentHash() + detours;
        }
    }

    record Response(long operationId, Outcome outcome) implements Small {
        @Override
        public long contentHash() {
            return operationId + outcome.contentHash();
        }
    }

    record LogLength(long length) implements Small, ProtocolEvent {}

    @Override
    public String name() {
        return "canary";
    }

    @Override
    public String description() {
        return "a store with one selectable defect";
    }

    @Override
    public Options defaultOptions() {
        return new Options(Defect.NONE, PERIOD);
    }

    @Override
    public void validate(Options options, Cluster cluster) {}

    @Override
    public Node replica(Options options, Cluster cluster, NodeContext context) {
        return new Replica(options, cluster);
    }

    @Override
    public Node client(Options options, Cluster cluster, NodeContext context) {
        return new Client(options);
    }

    @Override
    public List<Invariant> invariants(Options options, Cluster cluster) {
        return List.of();
    }

    @Override
    public List<Measure> measures(Options options, Cluster cluster) {
        return List.of();
    }

    @Override
    public List<Invariant> convergence(Options options, Cluster cluster, Synchrony synchrony) {
        return List.of(new ConvergesWithin(
                "convergence",
                new SameLength(new long[cluster.replicas()]),
                synchrony,
                convergenceBound(options, cluster, synchrony)));
    }

    @Override
    public Duration convergenceBound(Options options, Cluster cluster, Synchrony synchrony) {
        return PERIOD.plus(synchrony.hop()).multipliedBy(4);
    }

    private static final class Replica implements Node {
        private final Options options;
        private final Cluster cluster;
        private final KeyValueStore store = new KeyValueStore();
        private final Map<Long, Outcome> outcomes = new TreeMap<>();

        Replica(Options options, Cluster cluster) {
            this.options = options;
            this.cluster = cluster;
        }

        @Override
        public void start(NodeContext context) {
            for (long position = context.storage().firstPosition();
                    position < context.storage().endPosition();
                    position++) {
                execute((Invoke) context.storage().read(position));
            }
            context.storage().force();
            if (context.id() == PRIMARY) {
                timeout(context, Tick.TICK);
            }
        }

        @Override
        public void receive(NodeContext context, int from, Message message) {
            if (message instanceof LogLength length && !options.has(Defect.NEVER_CONVERGES)) {
                context.emit(length);
            } else if (message instanceof Request request && !options.has(Defect.NO_PROGRESS)) {
                context.send(
                        from,
                        request.detours > 0
                                ? new Request(request.invoke, request.detours - 1)
                                : respond(context, request.invoke));
            }
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {
            LogLength length = new LogLength(outcomes.size());
            context.emit(length);
            for (int backup = 1; backup < cluster.replicas(); backup++) {
                context.send(backup, length);
            }
            context.setTimer(timer, PERIOD.toNanos());
        }

        private Response respond(NodeContext context, Invoke invoke) {
            if (!outcomes.containsKey(invoke.operationId())) {
                context.storage().append(invoke, invoke.sizeBytes());
                context.storage().force();
                execute(invoke);
            }
            return new Response(invoke.operationId(), outcomes.get(invoke.operationId()));
        }

        private void execute(Invoke invoke) {
            boolean isRead = invoke.operation() instanceof KeyValueOperation.Get;
            Outcome outcome;
            if (isRead && options.has(Defect.WRONG_READS)) {
                outcome = new Outcome(true, Value.of("garbage"));
            } else if (!isRead && options.has(Defect.LOST_WRITES)) {
                outcome = Outcome.DONE;
            } else {
                outcome = store.apply(invoke.operation());
            }
            outcomes.put(invoke.operationId(), outcome);
        }
    }

    private static final class Client implements Node {
        private final Options options;
        private final SortedMap<Long, Request> pending = new TreeMap<>();

        Client(Options options) {
            this.options = options;
        }

        @Override
        public void start(NodeContext context) {
            timeout(context, Tick.TICK);
        }

        @Override
        public void receive(NodeContext context, int from, Message message) {
            if (message instanceof Invoke invoke) {
                send(context, new Request(invoke, options.has(Defect.TEN_TIMES_SLOWER) ? 9 : 0));
            } else if (message instanceof Request returned) {
                Request sent = pending.get(returned.invoke.operationId());
                if (sent != null && returned.detours < sent.detours) {
                    send(context, returned);
                }
            } else if (message instanceof Response response && pending.remove(response.operationId) != null) {
                context.emit(new ClientEvent.Succeeded(response.operationId, response.outcome));
            }
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {
            pending.values().stream().limit(16).forEach(request -> context.send(PRIMARY, request));
            context.setTimer(timer, options.retry.toNanos());
        }

        private void send(NodeContext context, Request request) {
            pending.put(request.invoke.operationId(), request);
            context.send(PRIMARY, request);
        }
    }

    private record SameLength(long[] lengths) implements Agreement {

        @Override
        public boolean observe(int node, ProtocolEvent event) {
            if (event instanceof LogLength known && lengths[node] != known.length) {
                lengths[node] = known.length;
                return node == PRIMARY;
            }
            return false;
        }

        @Override
        public boolean holds() {
            return Arrays.stream(lengths).allMatch(length -> length == lengths[PRIMARY]);
        }

        @Override
        public String problem() {
            return "replicas know the log lengths " + Arrays.toString(lengths);
        }
    }
}
