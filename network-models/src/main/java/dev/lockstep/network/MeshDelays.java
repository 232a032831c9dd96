package dev.lockstep.network;

import dev.lockstep.protocol.Cluster;
import dev.lockstep.random.Distribution;
import java.util.List;
import java.util.Objects;

/** The delays of a mesh: one distribution between replicas, and one to and from clients. */
final class MeshDelays implements LinkDelays {
    private final Distribution delay;
    private final Distribution clientDelay;
    private final double meanNanos;
    private final double clientMeanNanos;

    /** The lowest node id to which the client delay applies. */
    private final int firstClient;

    MeshDelays(Topology.Mesh mesh, Cluster cluster) {
        boolean hasOwn = mesh.clientDelay() != null && cluster.clients() > 0;
        this.delay = mesh.delay().nanos();
        this.clientDelay = hasOwn ? Objects.requireNonNull(mesh.clientDelay()).nanos() : delay;
        this.meanNanos = delay.mean();
        this.clientMeanNanos = clientDelay.mean();
        this.firstClient = hasOwn ? cluster.replicas() : Integer.MAX_VALUE;
    }

    @Override
    public Distribution between(int from, int to) {
        return Math.max(from, to) < firstClient ? delay : clientDelay;
    }

    @Override
    public double meanNanos(int from, int to, long atNanos) {
        return Math.max(from, to) < firstClient ? meanNanos : clientMeanNanos;
    }

    @Override
    public double longestMeanNanos() {
        return Math.max(meanNanos, clientMeanNanos);
    }

    @Override
    public List<Distribution> all() {
        return firstClient == Integer.MAX_VALUE ? List.of(delay) : List.of(delay, clientDelay);
    }
}
