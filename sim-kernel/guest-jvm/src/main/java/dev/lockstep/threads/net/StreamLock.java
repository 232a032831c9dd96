package dev.lockstep.threads.net;

import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.Monitors;
import org.jspecify.annotations.Nullable;

/**
 * Takes the simulated monitor of a JDK stream before the stream takes its real one. A thread that waits for a socket
 * keeps both, so a second thread must wait for the simulated monitor: the scheduler does not see waits for real ones.
 * Nothing is locked until the incarnation creates its first socket, because no stream can wait before that.
 */
final class StreamLock {
    private @Nullable Monitors monitors;

    private StreamLock() {}

    static void enable(Incarnation incarnation) {
        incarnation.service(StreamLock.class, StreamLock::new).monitors =
                incarnation.scheduler().monitors();
    }

    /** Returns the value to pass to {@link #exit}. */
    static @Nullable Monitors enter(Object monitor) {
        Monitors monitors = Incarnation.current().service(StreamLock.class, StreamLock::new).monitors;
        if (monitors != null) {
            monitors.enter(monitor);
        }
        return monitors;
    }

    static void exit(@Nullable Monitors entered, Object monitor) {
        if (entered != null) {
            entered.exit(monitor);
        }
    }
}
