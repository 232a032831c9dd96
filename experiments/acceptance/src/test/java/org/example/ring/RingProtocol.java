package org.example.ring;

import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.threads.GuestProgram;

/** Guests that stream numbers to the next node over sockets. */
public final class RingProtocol implements Protocol<RingProtocol.Options> {
    /** Node 0 fails when it receives the number {@code failAt}. */
    public record Options(int failAt) {}

    @Override
    public String name() {
        return "ring";
    }

    @Override
    public Options defaultOptions() {
        return new Options(-1);
    }

    @Override
    public Node replica(Options options, Cluster cluster, NodeContext context) {
        return GuestProgram.of(RingMember.class, options, cluster.replicas())
                .withHosts(cluster.replicas())
                .withSocketBuffer(512)
                .withShortTransfers(3)
                .node();
    }

    @Override
    public Node client(Options options, Cluster cluster, NodeContext context) {
        throw new IllegalArgumentException("clients=" + cluster.clients() + " must be 0");
    }
}
