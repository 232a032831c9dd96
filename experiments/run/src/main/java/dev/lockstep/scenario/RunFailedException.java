package dev.lockstep.scenario;

import dev.lockstep.node.Internal;

/**
 * Thrown if a run ends with an exception that is not a violation. It indicates a bug in a protocol, a model or the
 * kernel.
 */
public final class RunFailedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    @Internal
    public RunFailedException(String scenario, long seed, long timeNanos, long events, RuntimeException cause) {
        super(
                "scenario " + scenario + " with seed " + seed + " failed after event " + events + ", at " + timeNanos
                        + " ns: " + cause,
                cause);
    }
}
