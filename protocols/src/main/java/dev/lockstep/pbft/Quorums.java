package dev.lockstep.pbft;

import dev.lockstep.bft.QuorumSizes;

/**
 * The quorum sizes of a cluster. Any cluster of at least 4 replicas is supported; {@code n = 3f + 1} is optimal.
 *
 * <p>Any two quorums intersect in at least {@code f + 1} replicas, and hence in a correct one, and the correct replicas
 * alone form a quorum. For {@code n = 3f + 1} the quorum size is the paper's {@code 2f + 1}. For larger n that would be
 * too small: among six replicas, two sets of three can be disjoint.
 *
 * @param replicas the number of replicas, n; at least 4
 * @param faulty the number of faulty replicas tolerated, f; requires {@code f >= 1} and {@code n >= 3f + 1}
 */
public record Quorums(int replicas, int faulty) {

    /** The smallest cluster that tolerates one faulty replica. */
    public static final int FEWEST_REPLICAS = QuorumSizes.FEWEST_REPLICAS;

    /**
     * Validates the sizes.
     *
     * @throws IllegalArgumentException unless {@code faulty >= 1} and {@code replicas >= 3 * faulty + 1}
     */
    public Quorums {
        if (replicas < FEWEST_REPLICAS) {
            throw new IllegalArgumentException("replicas=" + replicas + " must be at least " + FEWEST_REPLICAS
                    + " to tolerate one faulty replica");
        }
        if (faulty < 1 || faulty > QuorumSizes.maxFaulty(replicas)) {
            throw new IllegalArgumentException("f=" + faulty + " must be between 1 and "
                    + QuorumSizes.maxFaulty(replicas) + " with n=" + replicas + ": n must be at least 3 f + 1");
        }
    }

    /** Returns the quorum sizes for the largest f that the given number of replicas allows. */
    public static Quorums of(int replicas) {
        return new Quorums(replicas, Math.max(1, QuorumSizes.maxFaulty(replicas)));
    }

    /** Returns the size of a quorum certificate: {@code ceil((n + f + 1) / 2)}. */
    public int quorum() {
        return QuorumSizes.quorum(replicas, faulty);
    }

    /** Returns the size of a weak certificate, {@code f + 1}, which includes at least one correct replica. */
    public int weak() {
        return faulty() + 1;
    }

    /** Returns the number of prepares in a prepared certificate. With the pre-prepare, they form a quorum. */
    public int prepares() {
        return quorum() - 1;
    }

    /**
     * Returns the number of acknowledgments in a view-change certificate: a quorum minus the sender and the new
     * primary, or {@code 2f - 1} for {@code n = 3f + 1}.
     */
    public int acknowledgements() {
        return quorum() - 2;
    }

    /** Returns whether the node ID belongs to a replica. */
    public boolean contains(int node) {
        return node >= 0 && node < replicas;
    }

    /** Returns the primary of a view: {@code view mod n}. */
    public int primary(long view) {
        return (int) (view % replicas);
    }
}
