package dev.lockstep.shrink;

import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Shrinks a cluster, first to fewer replicas and then to fewer clients.
 *
 * @param sizes the allowed replica counts, in ascending order
 */
@Internal
public record ClusterSimplifier(List<Integer> sizes) implements Simplifier<Cluster> {

    @Override
    public List<Function<Cluster, Stream<Cluster>>> passes() {
        return List.of(
                cluster -> sizes.stream()
                        .filter(size -> size < cluster.replicas())
                        .map(size -> new Cluster(size, cluster.clients())),
                cluster -> IntStream.range(1, Math.max(1, cluster.clients()))
                        .mapToObj(clients -> new Cluster(cluster.replicas(), clients)));
    }

    @Override
    public long[] distance(Cluster cluster) {
        return new long[] {cluster.replicas(), cluster.clients()};
    }
}
