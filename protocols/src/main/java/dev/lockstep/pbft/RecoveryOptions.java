package dev.lockstep.pbft;

import dev.lockstep.protocol.AtEdges;
import dev.lockstep.protocol.AtEdges.Guarantees;
import java.time.Duration;

/**
 * Configuration of proactive recovery (TOCS §5), in which a restarted replica validates its stored state and issues a
 * recovery request to rejoin the cluster. The fault plan determines when replicas are rebooted.
 *
 * @param period the watchdog period; zero disables recovery. Replicas ignore a recovery request that arrives less than
 *     half a period after the same replica's previous recovery
 */
public record RecoveryOptions(@AtEdges(Guarantees.SAFETY) Duration period) {

    /** Disables proactive recovery, so that a restarted replica trusts its disk. */
    public static final RecoveryOptions OFF = new RecoveryOptions(Duration.ZERO);

    /**
     * Validates the period.
     *
     * @throws IllegalArgumentException if the period is negative
     */
    public RecoveryOptions {
        if (period.isNegative()) {
            throw new IllegalArgumentException("recovery.period=" + period + " must not be negative");
        }
    }

    /** Returns whether proactive recovery is enabled. */
    boolean isOn() {
        return !period.isZero();
    }
}
