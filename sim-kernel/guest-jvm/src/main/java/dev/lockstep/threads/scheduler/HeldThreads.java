package dev.lockstep.threads.scheduler;

import dev.lockstep.node.ThreadDelay;
import java.util.ArrayList;
import java.util.List;

/** The runnable threads that a fault keeps from running. They are not blocked, so none is part of a deadlock or a hang. */
final class HeldThreads {
    private final List<GuestThread> ready;
    private final List<Hold> holds = new ArrayList<>();
    private final List<ThreadDelay.ThreadHeld> unreported = new ArrayList<>();

    /** The active delays of the node. The host changes this list between callbacks. */
    List<ThreadDelay> delays = List.of();

    private record Hold(GuestThread thread, ThreadDelay cause, long untilNanos) {}

    /** Creates an empty set that releases threads into {@code ready}. */
    HeldThreads(List<GuestThread> ready) {
        this.ready = ready;
    }

    /** Possibly holds a thread that has become runnable, and returns whether it did. */
    boolean hold(GuestThread thread, long nowNanos) {
        // a thread between two time slices has not waited, and holding a delivery would reorder the messages of a link
        if (delays.isEmpty()
                || thread.spin.nanos > 0
                || (thread.isCall && !thread.getName().equals("main"))) {
            return false;
        }
        for (ThreadDelay delay : delays) {
            long nanos = delay.nextNanos(thread.getName());
            if (nanos > 0) {
                holds.add(new Hold(thread, delay, nowNanos + Math.min(nanos, Long.MAX_VALUE / 2)));
                unreported.add(new ThreadDelay.ThreadHeld(thread.getName(), nanos));
                return true;
            }
        }
        return false;
    }

    /** Releases the threads that are due by the given time, or whose fault has ended. */
    void releaseUntil(long nanos) {
        for (int i = holds.size() - 1; i >= 0; i--) {
            if (holds.get(i).untilNanos <= nanos || !delays.contains(holds.get(i).cause)) {
                ready.add(holds.remove(i).thread);
            }
        }
    }

    void releaseAll() {
        releaseUntil(Incarnation.NEVER);
    }

    long nextDeadline() {
        long deadline = Incarnation.NEVER;
        for (int i = 0; i < holds.size(); i++) {
            deadline = Math.min(deadline, holds.get(i).untilNanos);
        }
        return deadline;
    }

    /** Emits an event for each hold since the last call. Threads also wake up outside a callback, where none can be emitted. */
    void report(Incarnation incarnation) {
        if (!unreported.isEmpty()) {
            unreported.forEach(incarnation::emit);
            unreported.clear();
        }
    }
}
