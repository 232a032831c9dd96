package dev.lockstep.gossip;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.AdministrationEvent;
import dev.lockstep.protocol.Synchrony;
import java.time.Duration;
import java.util.List;

/**
 * Checks that the nodes agree once the system has been synchronous and undisturbed for a given time. A violation is
 * detected at the first event after the deadline, or at the end of the run. The result is undecided if the run ends
 * before the deadline without agreement, unless the agreement reports items in flight with {@link Examined#awaiting}.
 */
public final class ConvergesWithin implements Invariant {

    /** Detects the steps of a correct protocol that undo progress. A finite number may follow each disturbance. */
    @Internal
    @FunctionalInterface
    public interface Setbacks {
        /** Returns whether the event restarts the time allowed for convergence. */
        boolean observe(long timeNanos, int node, ProtocolEvent event);
    }

    private final String name;
    private final Agreement agreement;
    private final Setbacks setbacks;
    private final long boundNanos;
    private long lastDisturbanceNanos;
    private long endNanos = -1;
    private boolean isCounted;
    private long quietPeriods;

    /**
     * Creates the check for one run.
     *
     * @param name the name of the invariant
     * @param agreement the condition that must eventually hold
     * @param bound the time allowed for convergence
     */
    public ConvergesWithin(String name, Agreement agreement, Synchrony synchrony, Duration bound) {
        this(name, agreement, (timeNanos, node, event) -> false, synchrony, bound);
    }

    /** Creates a check whose bound also restarts at each setback. */
    @Internal
    public ConvergesWithin(String name, Agreement agreement, Setbacks setbacks, Synchrony synchrony, Duration bound) {
        this.name = name;
        this.agreement = agreement;
        this.setbacks = setbacks;
        this.boundNanos = bound.toNanos();
        this.lastDisturbanceNanos = synchrony.since().toNanos();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Examined examined() {
        Examined subjects = agreement.examined();
        long periods = quietPeriods + (!isCounted && hasConverged() ? 1 : 0);
        return subjects == null || (periods == 0 && !subjects.isAwaiting())
                ? Examined.of(periods, "quiet periods")
                : subjects;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        check(timeNanos);
        // peers learn of a join or leave before it completes, so the request itself is a disturbance
        if (agreement.observe(node, event) || event instanceof AdministrationEvent.Requested) {
            lastDisturbanceNanos = Math.max(lastDisturbanceNanos, timeNanos);
            isCounted = false;
        }
        if (setbacks.observe(timeNanos, node, event)) {
            lastDisturbanceNanos = Math.max(lastDisturbanceNanos, timeNanos);
        }
    }

    @Override
    public void finish(long endNanos) {
        this.endNanos = endNanos;
        if (endNanos - lastDisturbanceNanos > boundNanos && !agreement.holds() && agreement.isPossible()) {
            countQuietPeriod();
            throw notConverged();
        }
    }

    @Override
    public List<Undecided> undecided() {
        Examined subjects = agreement.examined();
        if (hasConverged() || (subjects != null && subjects.isAwaiting())) {
            return List.of();
        }
        String reason = agreement.isPossible()
                ? "the last disturbance, at " + lastDisturbanceNanos / NANOS_PER_SECOND + " s, was less than "
                        + boundNanos / NANOS_PER_SECOND + " s before the run ended at " + endNanos / NANOS_PER_SECOND
                        + " s"
                : agreement.obstacle();
        return List.of(new Undecided(name, "the end of the run", 0, reason));
    }

    private boolean hasConverged() {
        return endNanos >= lastDisturbanceNanos && agreement.holds();
    }

    private void countQuietPeriod() {
        quietPeriods += isCounted ? 0 : 1;
        isCounted = true;
    }

    private void check(long timeNanos) {
        if (timeNanos - lastDisturbanceNanos <= boundNanos) {
            return;
        }
        boolean holds = agreement.holds();
        if (!holds && !agreement.isPossible()) {
            // the bound starts to run only when convergence becomes possible
            lastDisturbanceNanos = timeNanos;
            return;
        }
        countQuietPeriod();
        if (!holds) {
            throw notConverged();
        }
    }

    private InvariantViolation notConverged() {
        return violation("more than " + boundNanos / NANOS_PER_SECOND
                        + " s after the last fault or other disturbance at "
                        + lastDisturbanceNanos / NANOS_PER_SECOND + " s, " + agreement.problem())
                .rule("not-converged")
                .nodes(agreement.dissenters());
    }
}
