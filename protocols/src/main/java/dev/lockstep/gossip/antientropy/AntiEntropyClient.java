package dev.lockstep.gossip.antientropy;

import static dev.lockstep.node.NodeAssertions.check;
import static dev.lockstep.node.NodeAssertions.checkAtMost;
import static dev.lockstep.node.NodeAssertions.checkEqual;

import dev.lockstep.gossip.FaultSymptom;
import dev.lockstep.gossip.antientropy.AntiEntropyMessage.Answer;
import dev.lockstep.gossip.antientropy.AntiEntropyMessage.Ask;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.ClientEvent.Abandoned;
import dev.lockstep.protocol.ClientEvent.Failed;
import dev.lockstep.protocol.ClientEvent.Succeeded;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.KeyValueOperation;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A client that sends all requests to one replica, initially replica {@code i mod replicas} for client i. A write that
 * times out is abandoned instead of retried, because it may have been applied. With failover, a timeout switches the
 * client to the next replica, where it retries its reads.
 */
final class AntiEntropyClient implements Node {

    private record Pending(Ask request, int replica, long deadlineNanos) {}

    private final long timeoutNanos;
    private final int replicas;
    private final boolean failsOver;
    private int replica;

    /** The outstanding requests by operation id, in deadline order. */
    private final Map<Long, Pending> pending = new LinkedHashMap<>();

    AntiEntropyClient(AntiEntropyOptions options, Cluster cluster, int self, boolean failsOver) {
        this.timeoutNanos = options.answerTimeout().toNanos();
        this.replicas = cluster.replicas();
        this.failsOver = failsOver;
        this.replica = (self - replicas) % replicas;
    }

    @Override
    public void start(NodeContext context) {
        // idle until the workload invokes an operation
    }

    @Override
    public void receive(NodeContext context, int from, Message message) {
        if (message instanceof Invoke invoke) {
            invoke(context, invoke);
        } else if (message instanceof Answer answer && pending.remove(answer.operationId()) != null) {
            context.emit(new Succeeded(answer.operationId(), answer.outcome()));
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
        int before = replica;
        if (failsOver && expired.replica == replica) {
            replica = (replica + 1) % replicas;
        }
        checkFailover(before, expired.replica);
        if (failsOver && expired.request.operation().isReadOnly()) {
            send(context, expired.request);
        } else {
            context.emit(new Abandoned(expired.request.operationId(), "no answer"));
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
        send(context, new Ask(invoke.operationId(), operation));
    }

    private void send(NodeContext context, Ask request) {
        pending.put(request.operationId(), new Pending(request, replica, context.monotonicNanos() + timeoutNanos));
        context.send(replica, request);
    }
}
