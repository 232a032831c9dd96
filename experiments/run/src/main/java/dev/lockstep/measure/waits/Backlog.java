package dev.lockstep.measure.waits;

import java.util.ArrayDeque;

/** Decides whether an overdue operation is only waiting for its turn: one that is ahead of it has succeeded within the bound. */
public final class Backlog {

    /** The operations that may be ahead of a pending one. */
    public enum Order {
        /** None: the deadline is fixed. */
        NONE,
        /** Those invoked no later. There are finitely many, so a stuck operation still misses its deadline. */
        OLDEST_FIRST,
        /** All. A stuck operation misses its deadline only after the load has ended. */
        ANY
    }

    private record Success(long invokedNanos, long timeNanos) {}

    private final Order order;
    private final long boundNanos;

    /** A sliding-window minimum of the invocation times: both components ascend. */
    private final ArrayDeque<Success> recent = new ArrayDeque<>();

    public Backlog(Order order, long boundNanos) {
        this.order = order;
        this.boundNanos = boundNanos;
    }

    public void succeeded(long invokedNanos, long nowNanos) {
        if (order == Order.NONE) {
            return;
        }
        expire(nowNanos);
        while (!recent.isEmpty() && recent.getLast().invokedNanos >= invokedNanos) {
            recent.removeLast();
        }
        recent.add(new Success(invokedNanos, nowNanos));
    }

    public boolean isDrainingAheadOf(long invokedNanos, long nowNanos) {
        expire(nowNanos);
        return !recent.isEmpty() && (order == Order.ANY || recent.getFirst().invokedNanos <= invokedNanos);
    }

    private void expire(long nowNanos) {
        while (!recent.isEmpty() && nowNanos - recent.getFirst().timeNanos > boundNanos) {
            recent.removeFirst();
        }
    }
}
