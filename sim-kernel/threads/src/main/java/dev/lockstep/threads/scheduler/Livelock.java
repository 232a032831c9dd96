package dev.lockstep.threads.scheduler;

/**
 * Threads that run without ever waiting. It fails the node and does not reject the library, because faults can drive a library into
 * such a loop, and that run is worth replaying.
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
