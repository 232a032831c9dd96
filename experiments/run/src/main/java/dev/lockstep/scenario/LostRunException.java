package dev.lockstep.scenario;

import dev.lockstep.node.Internal;

/**
 * Reports that a node's callback never returns and its thread cannot be stopped. The
 * stuck thread cannot throw this exception, so it is passed to the uncaught exception handler, which may terminate the
 * process.
 */
@Internal
public final class LostRunException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final transient Run run;
    private final transient RunResult result;

    public LostRunException(Run run, RunResult result) {
        super("scenario " + result.scenario() + ", seed " + result.seed() + ": "
                + result.violations().get(0).text() + "; its thread cannot be stopped until this process exits");
        this.run = run;
        this.result = result;
    }

    /** Returns the run whose thread is stuck. */
    public Run run() {
        return run;
    }

    /** Returns the result of the run up to the stuck callback. */
    public RunResult result() {
        return result;
    }
}
