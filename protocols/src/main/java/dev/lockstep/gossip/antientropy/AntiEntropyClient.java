package dev.lockstep.gossip.antientropy;

import static dev.lockstep.node.NodeAssertions.check;
import static dev.lockstep.node.NodeAssertions.checkAtMost;
import static dev.lockstep.node.NodeAssertions.checkEqual;

import dev.lockstep.flow.Allowance;
import dev.lockstep.flow.RequestWindow;
import dev.lockstep.gossip.FaultSymptom;
import dev.lockstep.gossip.antientropy.AntiEntropyMessage.Answer;
import dev.lockstep.gossip.antientropy.AntiEntropyMessage.Ask;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Purpose;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.ClientEvent.Abandoned;
import dev.lockstep.protocol.ClientEvent.Failed;
import dev.lockstep.protocol.ClientEvent.Succeeded;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.LocalReplicas;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A client that sends all requests to one replica, initially one in its own region if there is any. A write that
 * times out is abandoned instead of retried, because it may have been applied. With failover, a timeout switches the
 * client to another replica, where it retries its reads as far as a {@link RequestWindow} allows.
 */
final class AntiEntropyClient implements Node {

    private record Pending(Ask request, int replica, long deadlineNanos, int othersInFlight) {}

    private enum Draw implements Purpose {
        FAILOVER
    }

    private final long timeoutNanos;
    private final int replicas;
    private final boolean failsOver;
    private final Allowance allowance;
    private final RequestWindow window;
    private final LocalReplicas local;
    private final int home;
    private int replica;

    /** The number of retries in the current period, which lasts one timeout. */
    private int retries;

    private long period;

    /** Whether the current replica has responded since the client moved to it. */
    private boolean hasResponded;

    /** The outstanding requests by operation id, in deadline order. */
    private final Map<Long, Pending> pending = new LinkedHashMap<>();

    /** The reads that have timed out and wait for the window, by operation id. */
    private final Map<Long, Ask> deferred = new LinkedHashMap<>();

    AntiEntropyClient(AntiEntropyOptions options, Cluster cluster, NodeContext context, boolean failsOver) {
        this.timeoutNanos = options.answerTimeout().toNanos();
        this.replicas = cluster.replicas();
        this.failsOver = failsOver;
        this.local = cluster.places().localReplicas();
        this.home = local.homeOf(context.id(), any -> true, (context.id() - replicas) % replicas);
        this.replica = home;
        this.allowance = Allowance.of(context, cluster);
        this.window = new RequestWindow(allowance, timeoutNanos);
    }

    @Override
    public void start(NodeContext context) {
        // idle until the workload invokes an operation
    }

    @Override
    public void receive(NodeContext context, int from, Message message) {
        if (message instanceof Invoke invoke) {
            invoke(context, invoke);
        } else if (message instanceof Answer answer) {
            onResponse(context, from, answer);
        }
    }

    private void onResponse(NodeContext context, int from, Answer answer) {
        Pending ended = pending.remove(answer.operationId());
        hasResponded |= from == replica;
        allowance.recordResponse(answer.outcome().sizeBytes());
        if (ended != null && ended.replica == from) {
            adjustWindow(context, ended);
        }
        if (ended != null || deferred.remove(answer.operationId()) != null) {
            context.emit(new Succeeded(answer.operationId(), answer.outcome()));
            retryDeferred(context);
        }
    }

    @Override
    public void timeout(NodeContext context, Timer timer) {
        long nowNanos = context.monotonicNanos();
        while (!pending.isEmpty()) {
            Pending oldest = pending.values().iterator().next();
            if (oldest.deadlineNanos > nowNanos) {
                context.setTimer(AntiEntropyClientTimer.ANSWER, oldest.deadlineNanos - nowNanos);
                return;
            }
            expire(context, oldest);
        }
    }

    private void expire(NodeContext context, Pending expired) {
        checkAtMost(expired.deadlineNanos, context.monotonicNanos(), "a request waits for its whole timeout");
        context.emit(FaultSymptom.CLIENT_TIMEOUT);
        pending.remove(expired.request.operationId());
        adjustWindow(context, expired);
        window.enforce();
        int before = replica;
        if (failsOver && expired.replica == replica) {
            failOver(context);
        }
        checkFailover(before, expired.replica);
        if (failsOver && expired.request.operation().isReadOnly()) {
            deferred.put(expired.request.operationId(), expired.request);
        } else {
            context.emit(new Abandoned(expired.request.operationId(), "no answer"));
        }
        retryDeferred(context);
    }

    /**
     * Moves to the next replica. Under heavy load, a search begins at a random one: otherwise the clients of a replica would
     * move together, and overload each replica in turn.
     */
    private void failOver(NodeContext context) {
        boolean scatters = hasResponded && replicas > 2 && allowance.isExceededBy(pending.size());
        replica = scatters
                ? (replica + (int) context.drawBetween(Draw.FAILOVER, 1, replicas)) % replicas
                : nextReplica(context.id());
        hasResponded = false;
    }

    /** Makes two passes over the ids, each beginning at home: one for the local replicas, and one for the rest. */
    private int nextReplica(int client) {
        boolean wantsLocal = local.isLocal(client, replica);
        int next = replica;
        do {
            next = (next + 1) % replicas;
            wantsLocal ^= next == home;
        } while (local.isLocal(client, next) != wantsLocal);
        return next;
    }

    private void adjustWindow(NodeContext context, Pending ended) {
        long latencyNanos = context.monotonicNanos() - ended.deadlineNanos + timeoutNanos;
        window.onResponse(ended.othersInFlight, latencyNanos, pending.size() + deferred.size());
    }

    private void retryDeferred(NodeContext context) {
        if (!deferred.isEmpty() && period != context.monotonicNanos() / timeoutNanos) {
            period = context.monotonicNanos() / timeoutNanos;
            retries = 0;
        }
        while (!deferred.isEmpty() && (retries < allowance.requests() || window.admits(pending.size()))) {
            Ask oldest = deferred.values().iterator().next();
            deferred.remove(oldest.operationId());
            retries++;
            send(context, oldest);
        }
    }

    private void checkFailover(int before, int unresponsive) {
        if (failsOver && replicas > 1) {
            check(replica != unresponsive, "a client with failover leaves an unresponsive replica");
            check(replica == before || before == unresponsive, "a client leaves only an unresponsive replica");
        } else {
            checkEqual(replica, before, "a client without failover stays with its replica");
        }
    }

    private void invoke(NodeContext context, Invoke invoke) {
        if (!(invoke.operation() instanceof KeyValueOperation operation)) {
            context.emit(new Failed(invoke.operationId(), "only operations on keys are known"));
            return;
        }
        if (pending.isEmpty()) {
            context.setTimer(AntiEntropyClientTimer.ANSWER, timeoutNanos);
        }
        allowance.recordRequest(operation.sizeBytes());
        send(context, new Ask(invoke.operationId(), operation));
    }

    private void send(NodeContext context, Ask request) {
        pending.put(
                request.operationId(),
                new Pending(request, replica, context.monotonicNanos() + timeoutNanos, pending.size()));
        context.send(replica, request);
    }
}
