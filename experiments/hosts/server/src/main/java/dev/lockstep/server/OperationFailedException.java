package dev.lockstep.server;

/** Thrown by a {@link ServerClient} if an operation has not taken effect and never will. */
public final class OperationFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception.
     *
     * @param reason a constant phrase, by which reports count the failures
     */
    public OperationFailedException(String reason) {
        super(reason);
    }
}
