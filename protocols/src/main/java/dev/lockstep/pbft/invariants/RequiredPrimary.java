package dev.lockstep.pbft.invariants;

/**
 * The primary that the invariants require. It duplicates {@link dev.lockstep.pbft.Quorums#primary} on purpose: a
 * checker must not rely on the code it checks.
 */
final class RequiredPrimary {

    private RequiredPrimary() {}

    static int of(long view, int replicas) {
        return (int) (view % replicas);
    }
}
