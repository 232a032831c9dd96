package dev.lockstep.scenario;

import org.jspecify.annotations.Nullable;

/**
 * What clients felt of a fault.
 *
 * @param fault the fault in one line, as in {@link FaultWindow}
 * @param outageSeconds the longest outage in progress between the start of this fault and that of the next one, counted from
 *     the fault at the earliest, and to its end; 0 if there was none. {@code docs/availability.md} defines an outage
 * @param recoverySeconds time from the beginning of the fault until throughput was back at four fifths of what it was in
 *     the ten seconds before, and at least until the first success after that outage;
 *     null if it did not come back, or if that cannot be said
 * @param throughputLost whether throughput was there before and did not come back. If it is false and there is no recovery, the
 *     fault began before clients were served or after they had asked their last, or too little time was left to tell
 */
public record FaultImpact(
        String fault, double outageSeconds, @Nullable Double recoverySeconds, boolean throughputLost) {

    /** An impact whose throughput is lost if it has no recovery. */
    public FaultImpact(String fault, double outageSeconds, @Nullable Double recoverySeconds) {
        this(fault, outageSeconds, recoverySeconds, recoverySeconds == null);
    }
}
