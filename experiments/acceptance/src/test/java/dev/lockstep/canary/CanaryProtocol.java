package dev.lockstep.canary;

import dev.lockstep.canary.Defect.Symptom;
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
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A key-value store with one selectable defect. Node 0 serves clients from a durable log and announces the length of that log to
 * the other replicas. Like a minimal third-party protocol, it claims linearizability and declares no invariants,
 * execution order, quorum or metrics.
 */
public final class CanaryProtocol implements Protocol<CanaryProtocol.Options> {

    /** A system property that overrides the defect of the options. It stands for a change to the protocol's code. */
    static final String DEFECT = "lockstep.canary.defect";

    static final int DEFECTIVE_SIZE = 4;

    private static final Duration PERIOD = Duration.ofMillis(200);
    private static final int PRIMARY = 0;
    private static final int MOST_RETRIES_PER_TICK = 4;
    /** A client is under load if it invokes this many operations within {@link #BURST_NANOS}. */
    private static final int BURST = 6;

    private static final long BURST_NANOS = 50_000_000;

    /**
     * The options.
     *
     * @param retry the interval at which clients repeat their requests
     * @param lateMillis when a late defect begins; no duration, because it must not count as a timeout
     * @param linearizable whether it claims linearizability
     */
    public record Options(Defect defect, Duration retry, int lateMillis, boolean linearizable) {
        private Defect actualDefect() {
            return Defect.valueOf(System.getProperty(DEFECT, defect.name()));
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
    record Request(Invoke invoke, Symptom symptom, int detours) implements Small {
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
        return new Options(Defect.NONE, Duration.ofMillis(100), 9_000, true);
    }

    @Override
    public void validate(Options options, Cluster cluster) {}

    @Override
    public boolean isLinearizable(Options options, Cluster cluster) {
        return options.linearizable;
    }

    @Override
    public Node replica(Options options, Cluster cluster, NodeContext context) {
        return new Replica(options.actualDefect(), cluster);
    }

    @Override
    public Node client(Options options, Cluster cluster, NodeContext context) {
        return new Client(options, cluster);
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
        private final Defect defect;
        private final Cluster cluster;
        private final KeyValueStore store = new KeyValueStore();
        private final Map<Long, Outcome> outcomes = new TreeMap<>();

        Replica(Defect defect, Cluster cluster) {
            this.defect = defect;
            this.cluster = cluster;
        }

        @Override
        public void start(NodeContext context) {
            for (long position = context.storage().firstPosition();
                    position < context.storage().endPosition();
                    position++) {
                execute((Request) context.storage().read(position));
            }
            context.storage().force();
            if (context.id() == PRIMARY) {
                timeout(context, Tick.TICK);
            }
        }

        @Override
        public void receive(NodeContext context, int from, Message message) {
            if (message instanceof LogLength length && defect.symptom != Symptom.DIVERGES) {
                context.emit(length);
            } else if (message instanceof Request request && request.symptom != Symptom.SILENT) {
                context.send(
                        from,
                        request.detours > 0
                                ? new Request(request.invoke, request.symptom, request.detours - 1)
                                : respond(context, request));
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

        private Response respond(NodeContext context, Request request) {
            Invoke invoke = request.invoke;
            if (!outcomes.containsKey(invoke.operationId())) {
                context.storage().append(request, invoke.sizeBytes());
                context.storage().force();
                execute(request);
            }
            return new Response(invoke.operationId(), outcomes.get(invoke.operationId()));
        }

        private void execute(Request request) {
            Invoke invoke = request.invoke;
            Outcome outcome;
            if (request.symptom != Symptom.WRONG) {
                outcome = store.apply(invoke.operation());
            } else {
                outcome = invoke.operation().isReadOnly() ? new Outcome(true, Value.of("garbage")) : Outcome.DONE;
            }
            outcomes.put(invoke.operationId(), outcome);
        }
    }

    private static final class Client implements Node {
        private final Options options;
        private final Defect defect;
        private final Cluster cluster;
        private final SortedMap<Long, Request> pending = new TreeMap<>();
        private final Deque<Long> recentNanos = new ArrayDeque<>();
        private boolean wasLoaded;
        private long invoked;
        private long startNanos;

        Client(Options options, Cluster cluster) {
            this.options = options;
            this.defect = options.actualDefect();
            this.cluster = cluster;
        }

        @Override
        public void start(NodeContext context) {
            startNanos = context.monotonicNanos();
            timeout(context, Tick.TICK);
        }

        @Override
        public void receive(NodeContext context, int from, Message message) {
            if (message instanceof Invoke invoke) {
                invoke(context, invoke, isAffected(context, invoke) ? defect.symptom : Symptom.NONE);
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
            pending.values().stream().limit(MOST_RETRIES_PER_TICK).forEach(request -> context.send(PRIMARY, request));
            context.setTimer(timer, options.retry.toNanos());
        }

        private void invoke(NodeContext context, Invoke invoke, Symptom symptom) {
            if (symptom == Symptom.FAILS) {
                context.emit(new ClientEvent.Failed(invoke.operationId(), "unavailable"));
            } else {
                send(context, new Request(invoke, symptom, symptom == Symptom.SLOW ? 9 : 0));
            }
        }

        private boolean isAffected(NodeContext context, Invoke invoke) {
            long nowNanos = context.monotonicNanos();
            recentNanos.add(nowNanos);
            boolean isLoaded = recentNanos.size() == BURST && nowNanos - recentNanos.remove() < BURST_NANOS;
            wasLoaded |= isLoaded;
            long lateNanos = nowNanos - startNanos - options.lateMillis * 1_000_000L;
            return switch (defect.scope) {
                case ALL -> true;
                case READS -> invoke.operation().isReadOnly();
                case WRITES -> !invoke.operation().isReadOnly();
                case ONE_CLIENT -> context.id() == cluster.replicas() + 1;
                case SOME_KEYS ->
                    invoke.operation() instanceof KeyValueOperation keyed
                            && keyed.key().hashCode() % 2 != 0;
                case ONE_SIZE -> cluster.replicas() == DEFECTIVE_SIZE;
                case DURING_LOAD -> isLoaded;
                case FROM_LOAD_ON -> wasLoaded;
                case LATE -> lateNanos > 0;
                case EVERY_TENTH -> ++invoked % 10 == 0;
                case EIGHT_SECONDS -> lateNanos > 0 && lateNanos < 8_000_000_000L;
            };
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
