package dev.lockstep.network;

import java.util.PriorityQueue;

/** Time that passes for a network: what it wanted to do later happens in the order of time. */
final class FakeTime {

    private final PriorityQueue<Due> due = new PriorityQueue<>();
    private long asked;

    void act(long atNanos, Runnable action) {
        due.add(new Due(atNanos, asked++, action));
    }

    /** Runs the actions that are due up to this time, in order. */
    void passUntil(long nanos) {
        while (!due.isEmpty() && due.element().atNanos <= nanos) {
            due.remove().action.run();
        }
    }

    /** Runs all scheduled actions, including those that they schedule. */
    void pass() {
        passUntil(Long.MAX_VALUE);
    }

    private record Due(long atNanos, long number, Runnable action) implements Comparable<Due> {

        @Override
        public int compareTo(Due other) {
            return atNanos == other.atNanos ? Long.compare(number, other.number) : Long.compare(atNanos, other.atNanos);
        }
    }
}
