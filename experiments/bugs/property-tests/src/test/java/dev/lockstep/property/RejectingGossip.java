package dev.lockstep.property;

import dev.lockstep.check.Invariant;
import dev.lockstep.gossip.antientropy.AntiEntropyOptions;
import dev.lockstep.gossip.antientropy.GossipProtocol;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.protocol.Synchrony;
import java.time.Duration;
import java.util.List;

/** Gossip whose clients reject a tenth of the requests. That violates no check, and only leaves {@code progress} undecided. */
public final class RejectingGossip implements Protocol<AntiEntropyOptions> {

    private final GossipProtocol gossip = new GossipProtocol();

    @Override
    public String name() {
        return "gossip-rejecting";
    }

    @Override
    public String description() {
        return "gossip that rejects every tenth request";
    }

    @Override
    public AntiEntropyOptions defaultOptions() {
        return gossip.defaultOptions();
    }

    @Override
    public Node replica(AntiEntropyOptions options, Cluster cluster, NodeContext context) {
        return gossip.replica(options, cluster, context);
    }

    @Override
    public Node client(AntiEntropyOptions options, Cluster cluster, NodeContext context) {
        Node client = gossip.client(options, cluster, context);
        return new Node() {
            private int requests;

            @Override
            public void start(NodeContext context) {
                client.start(context);
            }

            @Override
            public void receive(NodeContext context, int from, Message message) {
                if (message instanceof Invoke request && ++requests % 10 == 0) {
                    context.emit(new ClientEvent.Failed(request.operationId(), "rejected"));
                } else {
                    client.receive(context, from, message);
                }
            }

            @Override
            public void timeout(NodeContext context, Timer timer) {
                client.timeout(context, timer);
            }
        };
    }

    @Override
    public boolean isLinearizable(AntiEntropyOptions options, Cluster cluster) {
        return false;
    }

    @Override
    public List<Invariant> invariants(AntiEntropyOptions options, Cluster cluster) {
        return gossip.invariants(options, cluster);
    }

    @Override
    public List<Invariant> convergence(AntiEntropyOptions options, Cluster cluster, Synchrony synchrony) {
        return gossip.convergence(options, cluster, synchrony);
    }

    @Override
    public Duration convergenceBound(AntiEntropyOptions options, Cluster cluster, Synchrony synchrony) {
        return gossip.convergenceBound(options, cluster, synchrony);
    }
}
