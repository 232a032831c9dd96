package dev.lockstep.node;

/**
 * Thrown by a node whose process ends of its own accord, as by {@code System.exit}. Its disk keeps all writes.
 *
 * <p>A process that was asked to stop, or whose disk has rejected a write, is expected to exit, and restarts when that fault ends. Any
 * other exit is treated as an exception is: see {@link dev.lockstep.host.NodeFailures}.
 */
@Internal
public final class ProcessExit extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The reason is a clause for the causal trace, such as {@code it exits with status 1}. The stack trace distinguishes one exit from another. */
    public ProcessExit(String reason) {
        super(reason);
    }

    /** An exit because of an exception. If no fault accounts for the exit, the violation describes that exception. */
    public ProcessExit(Throwable cause) {
        super(cause.toString(), cause);
    }
}
