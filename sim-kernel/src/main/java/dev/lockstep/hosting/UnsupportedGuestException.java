package dev.lockstep.hosting;

import dev.lockstep.node.Internal;
import dev.lockstep.node.RunRejectedException;

/**
 * Thrown when a hosted library cannot be simulated, because it opens a socket or loads native code, or because the JDK
 * is not supported. The run ends without a verdict.
 */
public final class UnsupportedGuestException extends RunRejectedException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception whose message names the cause, and the call site if there is one. */
    public UnsupportedGuestException(String message) {
        super(message);
    }

    @Internal
    @Override
    public RunRejectedException copy() {
        return new UnsupportedGuestException(String.valueOf(getMessage()));
    }
}
