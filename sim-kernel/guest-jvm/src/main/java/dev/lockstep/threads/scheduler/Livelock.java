package dev.lockstep.threads.scheduler;

/**
 * Signals that threads keep running without ever blocking. This fails the node rather than rejecting the library as
 * unsupported, because faults can drive a library into such a loop, and such a run is worth replaying.
 */
final class Livelock extends Error {
    private static final long serialVersionUID = 1L;

    Livelock(GuestThread thread, String what) {
        super("thread \"" + thread.getName() + "\" " + what);
    }

    @Override
    public String toString() {
        return "Livelock: " + getMessage();
    }
}
