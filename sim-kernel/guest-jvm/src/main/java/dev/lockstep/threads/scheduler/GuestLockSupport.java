package dev.lockstep.threads.scheduler;

import dev.lockstep.threads.substitution.Replaces;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Replaces {@link LockSupport}, on which all of the JDK's locks, queues, pools and futures are built. */
@Replaces(LockSupport.class)
public final class GuestLockSupport {
    /** The timer slack of Linux. Without it, a loop around {@code parkNanos(1)} would take an event per nanosecond. */
    private static final long MIN_PARK_NANOS = 50_000;

    private GuestLockSupport() {}

    public static void park() {
        park(null);
    }

    public static void park(@Nullable Object blocker) {
        suspend(GuestThread.currentThread(), blocker, Incarnation.NEVER);
    }

    public static void parkNanos(long nanos) {
        parkNanos(null, nanos);
    }

    public static void parkNanos(@Nullable Object blocker, long nanos) {
        GuestThread thread = GuestThread.currentThread();
        if (nanos > 0) {
            suspend(thread, blocker, thread.incarnation.scheduler.after(Math.max(nanos, MIN_PARK_NANOS)));
        }
    }

    public static void parkUntil(long epochMillis) {
        parkUntil(null, epochMillis);
    }

    public static void parkUntil(@Nullable Object blocker, long epochMillis) {
        parkNanos(
                blocker,
                TimeUnit.MILLISECONDS.toNanos(Math.max(0, epochMillis))
                        - Incarnation.current().epochNanos());
    }

    public static void unpark(@Nullable GuestThread thread) {
        if (thread != null) {
            thread.hasPermit = true;
            if (thread.isParked) {
                thread.incarnation.scheduler.wake(thread);
            }
        }
    }

    public static void setCurrentBlocker(@Nullable Object blocker) {
        GuestThread.currentThread().parkBlocker = blocker;
    }

    public static @Nullable Object getBlocker(GuestThread thread) {
        return thread.parkBlocker;
    }

    /** Package-private in the JDK. */
    public static long getThreadId(GuestThread thread) {
        return thread.id;
    }

    private static void suspend(GuestThread thread, @Nullable Object blocker, long deadline) {
        Scheduler scheduler = thread.incarnation.scheduler;
        if (thread.hasPermit || thread.isInterruptPending) {
            thread.hasPermit = false;
            scheduler.poll();
            return;
        }
        Object outerBlocker = thread.parkBlocker;
        thread.parkBlocker = blocker == null ? outerBlocker : blocker;
        thread.awaited = blocker instanceof Synchronizer lock ? new Awaited.Lock(lock) : null;
        thread.isParked = true;
        scheduler.awaitThreads(deadline);
        thread.isParked = false;
        thread.hasPermit = false;
        thread.awaited = null;
        thread.parkBlocker = outerBlocker;
    }
}
