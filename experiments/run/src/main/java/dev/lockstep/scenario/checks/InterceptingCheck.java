package dev.lockstep.scenario.checks;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.node.ProtocolEvent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Wraps a check to amend its violation, or to report it as undecided. The check receives no events after a violation. */
abstract class InterceptingCheck implements Invariant {

    private final Invariant check;
    private @Nullable Undecided downgraded;

    InterceptingCheck(Invariant check) {
        this.check = check;
    }

    /**
     * Returns the undecided outcome that replaces a violation.
     *
     * @throws InvariantViolation if the violation stands
     */
    abstract Undecided intercept(InvariantViolation violation, long nowNanos);

    @Override
    public String name() {
        return check.name();
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return check.interests();
    }

    @Override
    public boolean isDeferrable() {
        return check.isDeferrable();
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        try {
            if (downgraded == null) {
                check.observe(timeNanos, node, event);
            }
        } catch (InvariantViolation violation) {
            downgraded = intercept(violation, timeNanos);
        }
    }

    @Override
    public void finish(long endNanos) {
        try {
            if (downgraded == null) {
                check.finish(endNanos);
            }
        } catch (InvariantViolation violation) {
            downgraded = intercept(violation, endNanos);
        }
    }

    @Override
    public List<Undecided> undecided() {
        return downgraded == null ? check.undecided() : List.of(downgraded);
    }

    @Override
    public @Nullable Examined examined() {
        return check.examined();
    }

    @Override
    public InvariantViolation violation(String detail) {
        return check.violation(detail);
    }
}
