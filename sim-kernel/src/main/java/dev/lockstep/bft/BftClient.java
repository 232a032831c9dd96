package dev.lockstep.bft;

import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.InFlightLimit;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.replication.ClientMessage.Answer;
import dev.lockstep.replication.ClientMessage.Request;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;

/**
 * Signs each operation and sends it to all replicas, until enough of them have returned the same result that one of them
 * is correct. The channel authenticates the replies.
 */
final class BftClient implements Node {

    enum Timers implements Timer {
        RETRY
    }

    private final Cluster cluster;
    private final int matchingReplies;
    private final long timeoutNanos;
    private final InFlightLimit limit;
    private final Queue<Invoke> queued = new ArrayDeque<>();
    private final TreeMap<Long, Pending> pending = new TreeMap<>();
    /** The requests in the order of their deadlines. Completed ones are skipped when they reach the head. */
    private final Queue<Retry> retries = new ArrayDeque<>();

    private record Pending(
            Signed<Request> request, Map<Outcome, BitSet> repliers, int othersInFlight, long sentNanos) {}

    private record Retry(long operationId, long dueNanos) {}

    BftClient(Cluster cluster, int matchingReplies, long timeoutNanos, InFlightLimit limit) {
        this.cluster = cluster;
        this.matchingReplies = matchingReplies;
        this.timeoutNanos = timeoutNanos;
        this.limit = limit;
    }

    @Override
    public void start(NodeContext context) {}

    @Override
    public void receive(NodeContext context, int from, Message message) {
        if (message instanceof Invoke invoke && from == NodeContext.ENVIRONMENT) {
            queued.add(invoke);
        } else if (message instanceof Answer answer && cluster.isReplica(from)) {
            onAnswer(context, from, answer);
        }
        while (!queued.isEmpty() && pending.size() < limit.requests()) {
            begin(context, queued.remove());
        }
    }

    private void begin(NodeContext context, Invoke invoke) {
        long id = invoke.operationId();
        if (!(invoke.operation() instanceof KeyValueOperation operation)) {
            context.emit(
                    new ClientEvent.Failed(id, "operation=" + invoke.operation() + " must be a KeyValueOperation"));
            return;
        }
        Request request = new Request(id, 1, pending.isEmpty() ? id : Math.min(id, pending.firstKey()), operation);
        Pending added = new Pending(
                SignatureScheme.ED25519.sign(context, request),
                new LinkedHashMap<>(),
                pending.size(),
                context.monotonicNanos());
        pending.put(id, added);
        if (retries.isEmpty()) {
            context.setTimer(Timers.RETRY, timeoutNanos);
        }
        send(context, added.request);
    }

    private void send(NodeContext context, Signed<Request> request) {
        cluster.broadcast(context, request);
        retries.add(new Retry(request.value().operationId(), context.monotonicNanos() + timeoutNanos));
    }

    private void onAnswer(NodeContext context, int from, Answer answer) {
        Pending answered = pending.get(answer.operationId());
        if (answered == null) {
            return;
        }
        BitSet repliers = answered.repliers.computeIfAbsent(answer.outcome(), first -> new BitSet());
        repliers.set(from);
        if (repliers.cardinality() >= matchingReplies) {
            pending.remove(answer.operationId());
            limit.onResponse(answered.othersInFlight, context.monotonicNanos() - answered.sentNanos);
            context.emit(new ClientEvent.Succeeded(answer.operationId(), answer.outcome()));
        }
    }

    @Override
    public void timeout(NodeContext context, Timer timer) {
        while (!retries.isEmpty()) {
            Retry next = retries.element();
            Pending unanswered = pending.get(next.operationId);
            long delayNanos = next.dueNanos - context.monotonicNanos();
            if (unanswered != null && delayNanos > 0) {
                context.setTimer(Timers.RETRY, delayNanos);
                return;
            }
            retries.remove();
            if (unanswered != null) {
                send(context, unanswered.request);
            }
        }
    }
}
