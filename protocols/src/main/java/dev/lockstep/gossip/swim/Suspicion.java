package dev.lockstep.gossip.swim;

import static dev.lockstep.node.NodeAssertions.checkAtMost;

import dev.lockstep.gossip.swim.SwimOptions.Lifeguard;
import java.util.Arrays;

/**
 * The suspicion of one member. With Lifeguard's dynamic suspicion, the timeout falls from {@code maxFactor} times the
 * minimum to the minimum, logarithmically in the number of independent confirmations.
 */
final class Suspicion {

    private final int member;
    private final long startNanos;
    private final long minTimeoutNanos;
    private final long maxTimeoutNanos;
    /** The witnesses. The first raised the suspicion and does not count as a confirmation. */
    private final int[] witnesses;

    private int witnessCount = 1;
    private long deadlineNanos;

    /**
     * Starts a suspicion.
     *
     * @param witness the witness, or the suspect itself if there is none
     * @param minTimeoutNanos the minimum timeout
     * @param members the group size, including the suspecting member and the suspect
     */
    Suspicion(int member, int witness, long nowNanos, long minTimeoutNanos, Lifeguard lifeguard, int members) {
        this.member = member;
        this.startNanos = nowNanos;
        this.minTimeoutNanos = minTimeoutNanos;
        this.maxTimeoutNanos = (long) (minTimeoutNanos * lifeguard.factor(members));
        this.witnesses = new int[lifeguard.expectsConfirmations(members) ? lifeguard.confirmations() + 1 : 1];
        Arrays.fill(witnesses, witness);
        this.deadlineNanos = computeDeadlineNanos();
    }

    int member() {
        return member;
    }

    /**
     * Adds a witness and returns whether it was new and still needed. A suspicion without a witness does not count as a
     * confirmation.
     */
    boolean confirm(int witness) {
        if (witness == member) {
            return false;
        }
        if (witnesses[0] == member) {
            // the first witness may be the source of the second-hand suspicion, so it is not an independent
            // confirmation
            witnesses[0] = witness;
            return true;
        }
        if (witnessCount == witnesses.length) {
            return false;
        }
        for (int i = 0; i < witnessCount; i++) {
            if (witnesses[i] == witness) {
                return false;
            }
        }
        witnesses[witnessCount++] = witness;
        deadlineNanos = computeDeadlineNanos();
        checkAtMost(startNanos + minTimeoutNanos, deadlineNanos, "confirmations leave the minimum timeout");
        checkAtMost(deadlineNanos, startNanos + maxTimeoutNanos, "confirmations never extend a suspicion");
        return true;
    }

    /** Returns whether {@link #confirm} can never return true again. */
    boolean hasAllWitnesses() {
        return witnessCount == witnesses.length && witnesses[0] != member;
    }

    /** Returns the deadline. Only a confirmation changes it, and only to an earlier time. */
    long deadlineNanos() {
        return deadlineNanos;
    }

    private long computeDeadlineNanos() {
        if (witnesses.length == 1) {
            return startNanos + minTimeoutNanos;
        }
        double progress = StrictMath.log(witnessCount) / StrictMath.log(witnesses.length);
        return startNanos
                + Math.max(minTimeoutNanos, (long) (maxTimeoutNanos - (maxTimeoutNanos - minTimeoutNanos) * progress));
    }
}
