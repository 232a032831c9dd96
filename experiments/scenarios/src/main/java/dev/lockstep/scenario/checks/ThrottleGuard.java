package dev.lockstep.scenario.checks;

import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.data.DurationText;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.RecoveryThrottled;
import dev.lockstep.scenario.ReplicaSettings;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.Objects;

/**
 * Makes a group's missed deadline undecided if a state transfer was being throttled in its second half. The size of the
 * state, and so the length of the transfer, is unknown when the deadline is derived.
 */
final class ThrottleGuard extends InterceptingCheck {

    private final long boundNanos;
    private long firstNanos = Long.MAX_VALUE;
    private long lastNanos;

    private ThrottleGuard(Invariant check, Duration bound) {
        super(check);
        this.boundNanos = bound.toNanos();
    }

    /** Returns whether a replica may have a throttle. */
    static boolean isNeeded(Scenario scenario) {
        return scenario.deployment().mayRecoverSlowly() || ReplicaSettings.differInOptions(scenario);
    }

    /** Wraps a check that observes all events of one group. */
    static Invariant wrapIf(boolean isNeeded, Invariant check, Duration bound) {
        return isNeeded ? new ThrottleGuard(check, bound) : check;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        super.observe(timeNanos, node, event);
        if (event instanceof RecoveryThrottled) {
            firstNanos = Math.min(firstNanos, timeNanos);
            lastNanos = timeNanos;
        }
    }

    @Override
    Undecided intercept(InvariantViolation violation, long nowNanos) {
        long missedNanos = Objects.requireNonNullElse(violation.facts().occurredNanos(), nowNanos);
        if (firstNanos > missedNanos || lastNanos < missedNanos - boundNanos / 2) {
            throw violation;
        }
        return new Undecided(
                name(),
                "the period since " + DurationText.formatNanos(firstNanos),
                0,
                violation.detail() + ", but a throttle was delaying a state transfer");
    }
}
