package dev.lockstep.node;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Thrown by a node to terminate its own process, like {@code System.exit}. All its writes survive.
 *
 * <p>A process that was asked to stop, or whose disk has rejected a write, is expected to exit, and restarts when that
 * fault ends. Any other exit that is not {@link #intended} is treated like an uncaught exception; see {@link dev.lockstep.host.NodeFailures}.
 */
@Internal
public final class ProcessExit extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final @Nullable String identity;
    private final @Nullable Throwable handled;
    private @Nullable Integer status;
    private boolean isIntended;
    private long downtimeNanos = Long.MAX_VALUE;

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

    /** Creates the exit of a program with a status. */
    public ProcessExit(int status, @Nullable Throwable handled) {
        this("it exits with status " + status, handled);
        this.status = status;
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
        copy.status = status;
        return copy;
    }

    /**
     * Returns a copy that the host treats as a crash, whatever its policy for failures.
     *
     * @param downtime the time until the node restarts; null if it stays down
     */
    public ProcessExit intended(@Nullable Duration downtime) {
        String reason = "exits with status " + status + ", as intended";
        ProcessExit copy = identified(reason, reason);
        copy.isIntended = true;
        copy.downtimeNanos = downtime == null ? Long.MAX_VALUE : downtime.toNanos();
        return copy;
    }

    /** Returns whether a failure is an {@link #intended} exit. */
    public static boolean isIntended(Throwable failure) {
        return failure instanceof ProcessExit exit && exit.isIntended;
    }

    /** Returns how long a node stays down after a failure: as its intended exit says, or else the usual time. */
    public static long downtimeNanos(Throwable failure, long usualNanos) {
        return failure instanceof ProcessExit exit && exit.isIntended ? exit.downtimeNanos : usualNanos;
    }

    /** Returns the exit status, or null if the process did not choose one. */
    public @Nullable Integer status() {
        return status;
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
