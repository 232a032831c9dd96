package dev.lockstep.data;

/**
 * Thrown when user-supplied input is invalid. The message is a single line with the path of the field, its value and
 * the allowed values, such as {@code network.loss=2.0 must be between 0 and 1}.
 */
public final class InvalidInputException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception with a one-line message. */
    public InvalidInputException(String message) {
        super(message);
    }

    /** Creates an exception with a one-line message and a cause. */
    public InvalidInputException(String message, Throwable cause) {
        super(message, cause);
    }
}
