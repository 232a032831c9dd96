package dev.lockstep.scenario;

import org.jspecify.annotations.Nullable;

/**
 * The impact of a fault on clients.
 *
 * @param fault a one-line description of the fault, as in {@link FaultWindow}
 * @param outageSeconds the longest outage that was in progress between the start of this fault and the start of the
 *     next; 0 if there was none. It is measured from the start of the fault at the earliest, to the end of the outage.
 *     {@code docs/reference/availability.md} defines an outage, and which ones begin too long after the fault to count
 * @param recoverySeconds the time from the start of the fault until throughput returned to 80 % of its level in the
 *     preceding ten seconds, and at least until the first success after the outage; null if throughput did not recover,
 *     or if that cannot be determined
 * @param throughputLost whether there was throughput before the fault and it did not recover. If this is false and
 *     {@code recoverySeconds} is null, the fault began before the first response, after the last request, or too close
 *     to the end of the run
 */
public record FaultImpact(
        String fault, double outageSeconds, @Nullable Double recoverySeconds, boolean throughputLost) {

    /** Creates an impact in which throughput counts as lost if {@code recoverySeconds} is null. */
    public FaultImpact(String fault, double outageSeconds, @Nullable Double recoverySeconds) {
        this(fault, outageSeconds, recoverySeconds, recoverySeconds == null);
    }
}
