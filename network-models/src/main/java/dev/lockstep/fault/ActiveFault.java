package dev.lockstep.fault;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A fault that has begun, and whether it has had an effect. */
final class ActiveFault {

    private final int index;
    private final Fault fault;
    private final FaultType type;
    private final long identity;
    private Injection injection = Injection.instant(true, "");
    private boolean holdsPause;
    private double cpuFactor = 1;
    private double diskFactor = 1;
    private long exposedSinceNanos = Long.MAX_VALUE;

    ActiveFault(int index, Fault fault, long identity) {
        this.index = index;
        this.fault = fault;
        this.type = FaultType.of(fault);
        this.identity = identity;
    }

    int index() {
        return index;
    }

    Fault fault() {
        return fault;
    }

    FaultType type() {
        return type;
    }

    /** Distinguishes its random draws from those of other faults. */
    long identity() {
        return identity;
    }

    /** Until this is called the fault counts as effective: a check may end the run while it is being injected. */
    void injected(Injection applied) {
        injection = applied;
    }

    /** Ends the fault, and fixes whether it had an effect. */
    void undo() {
        Injection applied = injection;
        injection = Injection.instant(applied.hasEffect().getAsBoolean(), applied.whyNoEffect());
        applied.undo().run();
    }

    /** Why it has had no effect, or null if it has had one. */
    @Nullable
    String whyNoEffect() {
        if (injection.hasEffect().getAsBoolean()) {
            return null;
        }
        boolean needsTime = type.end() != FaultType.End.INSTANT && type.nodeState() != FaultType.NodeState.DOWN;
        return needsTime && Duration.ZERO.equals(fault.window()) ? "its duration is zero" : injection.whyNoEffect();
    }

    /** Whether it has paused its node and the node did not crash since. */
    boolean holdsPause() {
        return holdsPause;
    }

    void setHoldsPause(boolean holds) {
        holdsPause = holds;
    }

    /** Sets the factors by which it slows its nodes. */
    void slowBy(double cpu, double disk) {
        cpuFactor = cpu;
        diskFactor = disk;
    }

    double cpuFactor() {
        return cpuFactor;
    }

    double diskFactor() {
        return diskFactor;
    }

    /** From this time on, no other fault masks it. */
    void expose(long nowNanos) {
        exposedSinceNanos = Math.min(exposedSinceNanos, nowNanos);
    }

    /** Whether it has been unmasked for more than an instant. */
    boolean wasExposed(long nowNanos) {
        return exposedSinceNanos < nowNanos;
    }
}
