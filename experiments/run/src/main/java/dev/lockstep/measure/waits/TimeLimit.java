package dev.lockstep.measure.waits;

/** The time limits that a wait can exceed. Each {@link Excuse} applies to some of them. */
public enum TimeLimit {
    /** The rule {@code stalled} of the check {@code progress}. */
    STALL,
    /** Its other rules, for a client, a key or a kind of operation. */
    STARVATION,
    /** {@code checks.recovery}, and {@code checks.liveness} unless it is optional. */
    FIXED_DEADLINE,
    /** The check {@code recovery} with the bound that the protocol derives from {@code checks.synchronousHop}. */
    DERIVED_RECOVERY,
    /** An optional {@code checks.liveness}, as exploration generates it. */
    OPTIONAL_LIVENESS,
    /** The checks of {@code Protocol.convergence}. */
    CONVERGENCE,
    /** The checks of {@code Protocol.accuracy}, except the next. */
    ACCURACY,
    /** The check {@code stability}, whose bounds are a few hops. */
    STABILITY,
    /** The time in which a whole server must serve its final reads. */
    FINAL_READS
}
