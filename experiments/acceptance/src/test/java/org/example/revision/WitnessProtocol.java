package org.example.revision;

import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.protocol.RecordMessage;
import dev.lockstep.threads.GuestProgram;

/**
 * Guests that put their schedule, hashes and recovered files into the fingerprint. A released capsule names this protocol.
 */
public final class WitnessProtocol implements Protocol<WitnessProtocol.Options> {
    /** A node fails at this boot. */
    public record Options(int lastBoot) {}

    public record Observed(String text) implements RecordMessage {}

    @Override
    public String name() {
        return "witness";
    }

    @Override
    public Options defaultOptions() {
        return new Options(5);
    }

    @Override
    public Node replica(Options options, Cluster cluster, NodeContext context) {
        return GuestProgram.of(Witness.class, options).withPreemption(3).node();
    }

    @Override
    public Node client(Options options, Cluster cluster, NodeContext context) {
        throw new IllegalArgumentException("clients=" + cluster.clients() + " must be 0");
    }
}
