package dev.lockstep.bft;

import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;

/**
 * The quorum sizes of n replicas of which f may be Byzantine.
 *
 * @param replicas n
 * @param faulty f; requires {@code n >= 3f + 1}
 */
public record QuorumSizes(int replicas, int faulty) {

    /** The smallest cluster that tolerates one Byzantine replica. */
    public static final int FEWEST_REPLICAS = 4;

    /** Rejects an f that n does not allow. */
    public QuorumSizes {
        if (faulty < 0 || replicas < 3L * faulty + 1) {
            throw new IllegalArgumentException("faulty=" + faulty + " must be from 0 to " + maxFaulty(replicas)
                    + " with " + replicas + " replicas: n must be at least 3f + 1");
        }
    }

    /** Returns the sizes for the largest f that the cluster allows. */
    public static QuorumSizes of(Cluster cluster) {
        return new QuorumSizes(cluster.replicas(), maxFaulty(cluster.replicas()));
    }

    /** Returns the largest f that n allows. */
    @Internal
    public static int maxFaulty(int replicas) {
        return (replicas - 1) / 3;
    }

    /**
     * Returns {@code ceil((n + f + 1) / 2)}: any two such sets have a correct replica in common, and the correct replicas
     * alone form one. This is {@code 2f + 1} only if {@code n = 3f + 1}; among six replicas, two sets of three can be disjoint.
     */
    public int quorum() {
        return quorum(replicas, faulty);
    }

    /** Returns {@link #quorum()} for sizes that are known to be valid. */
    @Internal
    public static int quorum(int replicas, int faulty) {
        return (replicas + faulty + 2) / 2;
    }

    /** Returns {@code f + 1}, the size of the smallest set that is certain to contain a correct replica. */
    public int weak() {
        return faulty + 1;
    }
}
