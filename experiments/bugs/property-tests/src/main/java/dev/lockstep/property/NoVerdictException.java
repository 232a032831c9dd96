package dev.lockstep.property;

/**
 * Thrown when a run ends because a check threw an exception, or because it reached the event limit. Unlike an
 * {@link AssertionError}, it does not claim that the system under test has a bug.
 */
public final class NoVerdictException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    NoVerdictException(String message) {
        super(message);
    }
}
