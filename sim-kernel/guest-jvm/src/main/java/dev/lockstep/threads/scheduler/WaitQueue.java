package dev.lockstep.threads.scheduler;

import java.util.ArrayList;
import java.util.List;

/** The threads that wait for input from outside the process, such as data on a socket. */
public final class WaitQueue {
    private final Scheduler scheduler;
    private final List<GuestThread> threads = new ArrayList<>(1);

    /** Creates an empty queue. */
    public WaitQueue(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Returns the deadline of a wait that starts now. A timeout of 0 means no deadline. */
    public long deadlineAfter(long timeoutMillis) {
        return timeoutMillis == 0 ? Incarnation.NEVER : scheduler.after(GuestThread.timeoutNanos(timeoutMillis, 0));
    }

    /**
     * Suspends the running thread until {@link #wakeAll}, an interrupt or the deadline. Callers must recheck their
     * condition.
     */
    public void await(long deadlineNanos) {
        GuestThread thread = scheduler.running();
        threads.add(thread);
        scheduler.block(deadlineNanos);
        threads.remove(Monitors.lastIndexOf(threads, thread));
    }

    /** Makes all waiting threads runnable. */
    public void wakeAll() {
        for (int i = 0; i < threads.size(); i++) {
            scheduler.wake(threads.get(i));
        }
    }
}
