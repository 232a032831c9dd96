package dev.lockstep.scenario;

import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.protocol.RecordMessage;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;

/** An operation succeeds at the first reply of any replica, unless its client neglects it. */
public final class NeglectfulProtocol implements Protocol<NeglectfulProtocol.Options> {

    /** Counts the replicas of all runs, including repetitions that no observer sees. */
    public static final AtomicInteger REPLICAS_CREATED = new AtomicInteger();

    /** The operations that are neglected. */
    public enum Victims {
        NONE,
        ALL,
        ONE_CLIENT,
        READS,
        WRITES,
        EVERY_TWENTIETH
    }

    /**
     * Options.
     *
     * @param fails whether a neglected operation fails instead of staying pending
     * @param givesUp whether a reply after the timeout counts as a failure
     * @param timesOut whether a neglected operation is abandoned after the timeout instead of staying pending
     * @param syncsWrites whether a replica syncs each request to its disk
     */
    public record Options(
            Victims victims,
            boolean fails,
            Duration from,
            Duration until,
            Duration timeout,
            boolean givesUp,
            boolean timesOut,
            boolean syncsWrites) {}

    private record Call(long id, long sentNanos) implements RecordMessage {}

    @Override
    public String name() {
        return "neglectful";
    }

    @Override
    public Options defaultOptions() {
        return new Options(
                Victims.NONE, false, Duration.ZERO, Duration.ofHours(1), Duration.ofMillis(100), false, false, false);
    }

    @Override
    public Set<OperationKind> operations() {
        return EnumSet.of(OperationKind.GET, OperationKind.PUT);
    }

    @Override
    public boolean isLinearizable(Options options, Cluster cluster) {
        return false;
    }

    @Override
    public int quorum(Options options, Cluster cluster) {
        return cluster.majority();
    }

    @Override
    public boolean clientsGiveUp(Options options, Cluster cluster) {
        return options.givesUp();
    }

    @Override
    public List<Duration> timeouts(Options options) {
        return List.of(options.timeout());
    }

    @Override
    public Node replica(Options options, Cluster cluster, NodeContext context) {
        REPLICAS_CREATED.incrementAndGet();
        return (Receiver) (node, from, message) -> {
            if (options.syncsWrites()) {
                node.storage().put("request", 1, 4);
                node.storage().force();
            }
            node.send(from, message);
        };
    }

    @Override
    public Node client(Options options, Cluster cluster, NodeContext context) {
        Set<Long> pending = new TreeSet<>();
        Deque<Call> neglected = new ArrayDeque<>();
        return (Receiver) (node, from, message) -> {
            long expiredNanos = node.monotonicNanos() - options.timeout().toNanos();
            while (!neglected.isEmpty() && neglected.element().sentNanos < expiredNanos) {
                node.emit(new ClientEvent.Abandoned(neglected.remove().id, "timeout"));
            }
            if (message instanceof Invoke invoke) {
                boolean isUnsupported = invoke.operation() instanceof KeyValueOperation.Append;
                if (!isUnsupported && !neglects(options, cluster, node, invoke)) {
                    pending.add(invoke.operationId());
                    for (int replica = 0; replica < cluster.replicas(); replica++) {
                        node.send(replica, new Call(invoke.operationId(), node.monotonicNanos()));
                    }
                } else if (isUnsupported || options.fails()) {
                    node.emit(new ClientEvent.Failed(invoke.operationId(), "neglected"));
                } else if (options.timesOut()) {
                    neglected.add(new Call(invoke.operationId(), node.monotonicNanos()));
                }
            } else if (message instanceof Call call && pending.remove(call.id)) {
                boolean isLate = node.monotonicNanos() - call.sentNanos
                        > options.timeout().toNanos();
                node.emit(
                        isLate && options.givesUp()
                                ? new ClientEvent.Abandoned(call.id, "timeout")
                                : new ClientEvent.Succeeded(call.id, Outcome.DONE));
            }
        };
    }

    private static boolean neglects(Options options, Cluster cluster, NodeContext client, Invoke invoke) {
        long nowNanos = client.monotonicNanos();
        return nowNanos >= options.from().toNanos()
                && nowNanos < options.until().toNanos()
                && switch (options.victims()) {
                    case NONE -> false;
                    case ALL -> true;
                    case ONE_CLIENT -> client.id() == cluster.size() - 1;
                    case EVERY_TWENTIETH -> invoke.operationId() % 20 == 19;
                    case READS -> invoke.operation().isReadOnly();
                    case WRITES -> !invoke.operation().isReadOnly();
                };
    }

    private interface Receiver extends Node {

        @Override
        default void start(NodeContext context) {}

        @Override
        void receive(NodeContext context, int from, Message message);

        @Override
        default void timeout(NodeContext context, Timer timer) {}
    }
}
