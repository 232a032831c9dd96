package dev.lockstep.hosting;

/**
 * A hosted library cannot be simulated: it opens a socket or loads native code, or the JDK is not supported.
 * This ends the run without a verdict.
 */
public final class UnsupportedGuestException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The message names the cause, and the call site if there is one. */
    public UnsupportedGuestException(String message) {
        super(message);
    }
}
