package dev.lockstep.shrink;

import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Violation;
import java.util.List;

/** Thrown when the run to be shrunk does not reproduce its recorded failure. */
public final class NotReproducedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final boolean isAnotherFailure;
    private final transient List<Violation> violations;

    NotReproducedException(String message, List<Violation> violations) {
        super(message);
        this.isAnotherFailure = !violations.isEmpty();
        this.violations = violations;
    }

    /** Returns true if a different check failed, and false if no check failed. */
    public boolean isAnotherFailure() {
        return isAnotherFailure;
    }

    /** Returns the violations that the run has instead. */
    @Internal
    public List<Violation> violations() {
        return violations;
    }
}
