package dev.lockstep.node;

import org.jspecify.annotations.Nullable;

/**
 * Thrown by a node to terminate its own process, like {@code System.exit}. All its writes survive.
 *
 * <p>A process that was asked to stop, or whose disk has rejected a write, is expected to exit, and restarts when that
 * fault ends. Any other exit is treated like an uncaught exception; see {@link dev.lockstep.host.NodeFailures}.
 */
@Internal
public final class ProcessExit extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final @Nullable String identity;
    private final @Nullable Throwable handled;

    /**
     * Creates an exit whose reason is a clause for the causal trace, such as {@code it exits with status 1}. Exits are
     * distinguished by their reasons and stack traces.
     */
    public ProcessExit(String reason) {
        this(reason, null);
    }

    /** Creates an exit that is also distinguished by the exception that the process was handling, if any. */
    public ProcessExit(String reason, @Nullable Throwable handled) {
        this(reason, null, handled);
    }

    /**
     * Creates an exit caused by an exception. If no fault explains the exit, the violation describes that exception.
     */
    public ProcessExit(Throwable cause) {
        super(cause.toString(), cause);
        identity = null;
        handled = null;
    }

    private ProcessExit(String reason, @Nullable String identity, @Nullable Throwable handled) {
        super(reason);
        this.identity = identity;
        this.handled = handled;
    }

    /** Returns a copy with another reason, which is distinguished by the given text instead of that reason. */
    public ProcessExit identified(String reason, String identity) {
        ProcessExit copy = new ProcessExit(reason, identity, handled);
        copy.setStackTrace(getStackTrace());
        return copy;
    }

    /** Returns the text that distinguishes this exit from others, or null if its reason does. */
    public @Nullable String identity() {
        return identity;
    }

    /** Returns the exception that the process caught just before it exited, or null. */
    public @Nullable Throwable handled() {
        return handled;
    }
}
