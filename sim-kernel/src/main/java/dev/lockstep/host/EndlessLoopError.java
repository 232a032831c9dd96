package dev.lockstep.host;

import dev.lockstep.node.Internal;
import java.util.List;

/** Ends a callback that has exceeded its limit of effects. The stack trace begins at the method that contains the loop. */
@Internal
public final class EndlessLoopError extends Error {

    private static final long serialVersionUID = 1;

    /** Creates an error for a loop in these frames, innermost first. */
    public EndlessLoopError(String message, List<StackTraceElement> frames) {
        super(message);
        setStackTrace(frames.toArray(StackTraceElement[]::new));
    }
}
