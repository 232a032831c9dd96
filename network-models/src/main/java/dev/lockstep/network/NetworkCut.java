package dev.lockstep.network;

import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.random.Constant;
import dev.lockstep.random.Distribution;
import dev.lockstep.random.Empirical;
import dev.lockstep.random.LogNormal;
import dev.lockstep.random.Mixture;
import dev.lockstep.random.Normal;
import dev.lockstep.random.Pareto;
import dev.lockstep.random.Quantiles;
import dev.lockstep.random.Shifted;
import dev.lockstep.random.Uniform;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;

/**
 * A partitioning of the cluster along slow links, for conservative parallel simulation (Chandy and Misra, 1979).
 *
 * @param count the number of parts
 * @param partOf maps a node to the zero-based index of its part
 * @param lookaheadNanos the minimum delay between two parts; {@link Long#MAX_VALUE} if there is only one part
 */
@Internal
public record NetworkCut(int count, IntUnaryOperator partOf, long lookaheadNanos) {
    /**
     * Normal and log-normal delays have no useful minimum. One message in 10^12 is this many standard deviations below
     * the mean.
     */
    private static final double DEVIATIONS = 7;

    /**
     * Splits a mesh into ranges of replicas, with all clients in the first part. Regions are assigned whole,
     * round-robin.
     */
    public static NetworkCut of(Topology topology, Cluster cluster, int maxParts) {
        LinkDelays delays = ModeledNetwork.delays(topology, cluster);
        if (topology instanceof Topology.Regions regions) {
            return byRegion(regions, cluster, maxParts, delays);
        }
        int count = Math.min(maxParts, cluster.replicas());
        int size = Math.ceilDiv(cluster.replicas(), count);
        return new NetworkCut(
                count,
                node -> cluster.isReplica(node) ? node / size : 0,
                count == 1
                        ? Long.MAX_VALUE
                        : delays.all().stream()
                                .mapToLong(NetworkCut::shortestNanos)
                                .min()
                                .orElseThrow());
    }

    private static NetworkCut byRegion(Topology.Regions regions, Cluster cluster, int maxParts, LinkDelays delays) {
        Map<String, Integer> indexes = new TreeMap<>();
        List<Integer> firstNodes = new ArrayList<>();
        byte[] parts = new byte[cluster.size()];
        for (int node = 0; node < cluster.size(); node++) {
            int region = indexes.computeIfAbsent(regions.regionOf(node, cluster), unseen -> indexes.size());
            if (region == firstNodes.size()) {
                firstNodes.add(node);
            }
            parts[node] = (byte) (region % maxParts);
        }
        long lookaheadNanos = Long.MAX_VALUE;
        for (int from : firstNodes) {
            for (int to : firstNodes) {
                if (parts[from] != parts[to]) {
                    lookaheadNanos = Math.min(lookaheadNanos, shortestNanos(delays.between(from, to)));
                }
            }
        }
        return new NetworkCut(
                Math.min(maxParts, firstNodes.size()), node -> Byte.toUnsignedInt(parts[node]), lookaheadNanos);
    }

    private static long shortestNanos(Distribution delay) {
        return (long) Math.max(0, minimum(delay));
    }

    private static double minimum(Distribution delay) {
        return switch (delay) {
            case Constant constant -> constant.value();
            case Uniform uniform -> uniform.minimum();
            case Normal normal -> normal.mean() - DEVIATIONS * normal.standardDeviation();
            case LogNormal logNormal -> StrictMath.exp(logNormal.logMean() - DEVIATIONS * logNormal.logDeviation());
            case Shifted shifted -> shifted.offset() + minimum(shifted.distribution());
            case Pareto pareto -> pareto.scale();
            case Empirical empirical -> Collections.min(empirical.samples());
            case Quantiles quantiles -> quantiles.points().get(0).value();
            case Mixture mixture ->
                mixture.parts().stream()
                        .mapToDouble(part -> minimum(part.distribution()))
                        .min()
                        .orElse(0);
            default -> 0;
        };
    }
}
