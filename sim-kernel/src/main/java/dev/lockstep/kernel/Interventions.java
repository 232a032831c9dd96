package dev.lockstep.kernel;

import dev.lockstep.host.HostAction;
import java.util.PriorityQueue;

/** The times of the scheduled actions of one node loop that may stop a message from leaving, or change its link: all except load. */
final class Interventions {

    private final PriorityQueue<Long> times = new PriorityQueue<>();
    private long nextNanos = Long.MAX_VALUE;

    /** Returns the earliest time, or {@link Long#MAX_VALUE} if there is none. */
    long nextNanos() {
        return nextNanos;
    }

    void scheduled(long atNanos, HostAction action) {
        if (!action.isLoad()) {
            times.add(atNanos);
            nextNanos = Math.min(nextNanos, atNanos);
        }
    }

    /** Call this when a scheduled action is dispatched. */
    void dispatched(HostAction action) {
        if (!action.isLoad()) {
            times.remove();
            nextNanos = times.isEmpty() ? Long.MAX_VALUE : times.element();
        }
    }
}
