package dev.lockstep.queueing;

import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.Cluster;

/**
 * Admits operations up to the capacity, and dispatches each to the server that will be free first. An operation waits
 * in its server's inbox, but starts exactly when it would with a single shared queue (Kiefer and Wolfowitz, "On the
 * theory of queues with many servers", 1955).
 */
final class Dispatcher implements Node {

    private final QueueOptions options;
    private final ServiceTimes serviceTimes;
    /**
     * The time at which each server will finish its assigned work. The servers are the replicas other than this node.
     */
    private final long[] freeAtNanos;

    private int inSystem;

    Dispatcher(QueueOptions options, Cluster cluster) {
        this.options = options;
        this.serviceTimes = new ServiceTimes(options);
        this.freeAtNanos = new long[cluster.replicas() - 1];
    }

    @Override
    public void start(NodeContext context) {}

    @Override
    public void receive(NodeContext context, int from, Message message) {
        if (message instanceof QueueMessage.Request request) {
            if (options.capacity() != null && inSystem >= options.capacity()) {
                context.send(from, new QueueMessage.TurnedAway(request.operationId()));
            } else {
                admit(context, from, request);
            }
        } else if (message instanceof QueueMessage.Served) {
            inSystem--;
        }
    }

    @Override
    public void timeout(NodeContext context, Timer timer) {}

    private void admit(NodeContext context, int client, QueueMessage.Request request) {
        inSystem++;
        long serviceNanos = serviceTimes.next(context);
        int server = firstFree();
        freeAtNanos[server] = Math.max(freeAtNanos[server], context.monotonicNanos()) + serviceNanos;
        context.send(1 + server, new QueueMessage.Job(request.operationId(), client, serviceNanos));
    }

    private int firstFree() {
        int first = 0;
        for (int server = 1; server < freeAtNanos.length; server++) {
            if (freeAtNanos[server] < freeAtNanos[first]) {
                first = server;
            }
        }
        return first;
    }
}
