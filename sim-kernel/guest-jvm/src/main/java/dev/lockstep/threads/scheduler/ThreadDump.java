package dev.lockstep.threads.scheduler;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the scheduler knows about the threads of the calling incarnation. */
public final class ThreadDump {
    private ThreadDump() {}

    /** Returns the live threads in the order of their ids. */
    public static List<GuestThread> threads() {
        return List.copyOf(Incarnation.current().scheduler.threads());
    }

    /** Returns the monitor or the blocker for which a thread waits, or null. */
    public static @Nullable Object blockerOf(GuestThread thread) {
        if (!thread.isBlocked) {
            return null;
        }
        if (thread.awaited instanceof Awaited.Monitor monitor) {
            return monitor.object();
        }
        return thread.releasedMonitor != null ? thread.releasedMonitor : thread.parkBlocker;
    }

    /** Returns the thread that holds what a thread waits for, or null. */
    public static @Nullable GuestThread ownerAwaitedBy(GuestThread thread) {
        Object blocker = blockerOf(thread);
        if (blocker == null) {
            return null;
        }
        if (blocker instanceof Synchronizer lock) {
            return lock.getExclusiveOwnerThread();
        }
        Scheduler scheduler = thread.incarnation.scheduler;
        return Monitors.lastIndexOf(monitorsOf(scheduler.running()), blocker) >= 0
                ? scheduler.running()
                : scheduler.monitors().owner(blocker);
    }

    /** Returns the monitors that a thread holds, with one entry for each acquisition. */
    @SuppressWarnings("ReferenceEquality") // monitors are compared by identity
    public static List<Object> monitorsOf(GuestThread thread) {
        return thread.monitors.stream()
                .filter(monitor -> monitor != thread.releasedMonitor)
                .toList();
    }
}
