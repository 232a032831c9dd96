package dev.lockstep.gossip;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.Undecided;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.AdministrationEvent;
import dev.lockstep.protocol.Synchrony;
import java.time.Duration;
import java.util.List;

/**
 * Nodes agree when the system has been synchronous and nobody has disturbed them for a given time. It is noticed at the first
 * event after that, or at the end of the run. Nodes that do not agree at the end, and had less time than that, leave it
 * undecided.
 */
public final class ConvergesWithin implements Invariant {

    private static final double NANOS_PER_SECOND = 1e9;

    private final String name;
    private final Agreement agreement;
    private final long boundNanos;
    private long undisturbedSinceNanos;
    private long endNanos;
    private boolean isCounted;
    private long quietPeriods;

    /**
     * A check for one run.
     *
     * @param name of the invariant
     * @param agreement that must come about
     * @param bound how long it may take
     */
    public ConvergesWithin(String name, Agreement agreement, Synchrony synchrony, Duration bound) {
        this.name = name;
        this.agreement = agreement;
        this.boundNanos = bound.toNanos();
        this.undisturbedSinceNanos = synchrony.since().toNanos();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Examined examined() {
        Examined subjects = agreement.examined();
        return quietPeriods == 0 || subjects == null ? Examined.of(quietPeriods, "quiet periods") : subjects;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        check(timeNanos);
        // others learn of a join or leave before it completes, so the request already disturbs
        if (agreement.observe(node, event) || event instanceof AdministrationEvent.Requested) {
            undisturbedSinceNanos = Math.max(undisturbedSinceNanos, timeNanos);
            isCounted = false;
        }
    }

    @Override
    public void finish(long endNanos) {
        this.endNanos = endNanos;
        check(endNanos);
        if (hasConverged()) {
            countQuietPeriod();
        }
    }

    @Override
    public List<Undecided> undecided() {
        if (hasConverged()) {
            return List.of();
        }
        String reason = agreement.isPossible()
                ? "the last disturbance, at " + undisturbedSinceNanos / NANOS_PER_SECOND + " s, was less than "
                        + boundNanos / NANOS_PER_SECOND + " s before the run ended at " + endNanos / NANOS_PER_SECOND
                        + " s"
                : "some nodes know no peers and cannot discover any";
        return List.of(new Undecided(name, "the end of the run", 0, reason));
    }

    private boolean hasConverged() {
        return endNanos >= undisturbedSinceNanos && agreement.holds();
    }

    private void countQuietPeriod() {
        quietPeriods += isCounted ? 0 : 1;
        isCounted = true;
    }

    private void check(long timeNanos) {
        if (timeNanos - undisturbedSinceNanos <= boundNanos) {
            return;
        }
        boolean holds = agreement.holds();
        if (!holds && !agreement.isPossible()) {
            // from when it is, it takes its full time
            undisturbedSinceNanos = timeNanos;
            return;
        }
        countQuietPeriod();
        if (!holds) {
            throw violation("more than " + boundNanos / NANOS_PER_SECOND
                            + " s after the last fault or other disturbance at "
                            + undisturbedSinceNanos / NANOS_PER_SECOND + " s, " + agreement.problem())
                    .rule("not-converged")
                    .nodes(agreement.dissenters());
        }
    }
}
