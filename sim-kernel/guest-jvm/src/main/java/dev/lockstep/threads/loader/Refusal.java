package dev.lockstep.threads.loader;

import dev.lockstep.threads.scheduler.GapTracker;
import java.awt.AWTError;
import java.io.IOException;
import java.rmi.RemoteException;

/** How a call in {@code rejected-calls.txt} fails, if the guest may fall back. */
public enum Refusal {
    AWT,
    ILLEGAL_ARGUMENT,
    ILLEGAL_STATE,
    IO,
    REMOTE,
    SECURITY,
    UNSATISFIED_LINK,
    UNSUPPORTED;

    /** Returns the exception to throw instead of making the call that {@link RejectedCalls} has described. */
    public Throwable of(String what) {
        return GapTracker.refuse(this::create, what);
    }

    private Throwable create(String message) {
        return switch (this) {
            case AWT -> new AWTError(message);
            case ILLEGAL_ARGUMENT -> new IllegalArgumentException(message);
            case ILLEGAL_STATE -> new IllegalStateException(message);
            case IO -> new IOException(message);
            case REMOTE -> new RemoteException(message);
            case SECURITY -> new SecurityException(message);
            case UNSATISFIED_LINK -> new UnsatisfiedLinkError(message);
            case UNSUPPORTED -> new UnsupportedOperationException(message);
        };
    }
}
