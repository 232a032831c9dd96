package dev.lockstep.measure;

import static dev.lockstep.measure.Availability.NEVER;

/**
 * Tracks the current wait of a client or group: an interval in which it has an unserved operation and none of its
 * operations succeeds. Ids increase in invocation order, and an operation is ignored once a newer one has succeeded. A
 * success therefore ends the wait unless the newest operation is still pending.
 */
abstract class Waiter {

    static final long NONE = -1;

    long waitingSinceNanos = NONE;
    long newestPendingId = NONE;
    long newestSucceededId = NONE;
    long lastSuccessNanos = NONE;
    private long lastFailureNanos;

    /**
     * The first operation after an idle period that followed the last failure, or NONE. The idle period counts as
     * waiting only if this operation also fails.
     */
    private long afterIdleId = NONE;

    private long afterIdleNanos;

    /** A consumer of waits. */
    interface Sink {

        /** Accepts a wait. {@code resumedNanos} is the time of the next success, or NEVER. */
        void waited(long fromNanos, long untilNanos, long resumedNanos);
    }

    /** Called when a success ends a wait, before any field changes. */
    abstract void waited(long fromNanos, long untilNanos, long resumedNanos);

    final void invoked(long timeNanos, long id) {
        if (waitingSinceNanos == NONE) {
            waitingSinceNanos = timeNanos;
        } else if (newestPendingId == NONE && timeNanos - lastFailureNanos > OutageThreshold.MIN_NANOS) {
            afterIdleId = id;
            afterIdleNanos = timeNanos;
        }
        newestPendingId = id;
    }

    final void failed(long timeNanos, long id) {
        if (id > newestSucceededId) {
            lastFailureNanos = timeNanos;
            afterIdleId = NONE;
            newestPendingId = id == newestPendingId ? NONE : newestPendingId;
        }
    }

    final void succeeded(long timeNanos, long id) {
        if (afterIdleId != NONE && id >= afterIdleId) {
            waited(waitingSinceNanos, lastFailureNanos, timeNanos);
            waited(afterIdleNanos, timeNanos, timeNanos);
        } else if (waitingSinceNanos != NONE) {
            waited(waitingSinceNanos, timeNanos, timeNanos);
        }
        afterIdleId = NONE;
        lastSuccessNanos = timeNanos;
        newestSucceededId = Math.max(newestSucceededId, id);
        newestPendingId = newestPendingId > id ? newestPendingId : NONE;
        waitingSinceNanos = newestPendingId == NONE ? NONE : timeNanos;
    }

    /** Returns whether the current wait has lasted beyond a time that has passed. */
    final boolean isUnservedAfter(long timeNanos) {
        return waitingSinceNanos != NONE && (newestPendingId != NONE || lastFailureNanos > timeNanos);
    }

    /** Drops the current wait and its operations. */
    final void forget() {
        waitingSinceNanos = NONE;
        newestPendingId = NONE;
        afterIdleId = NONE;
    }

    /**
     * Reports the waits that no success has ended. If no operation is pending, the last wait ends at the last failure.
     */
    final void unfinished(long endNanos, boolean isPending, Sink sink) {
        if (afterIdleId != NONE) {
            sink.waited(waitingSinceNanos, lastFailureNanos, NEVER);
            sink.waited(afterIdleNanos, endNanos, NEVER);
        } else if (waitingSinceNanos != NONE) {
            sink.waited(waitingSinceNanos, isPending ? endNanos : lastFailureNanos, NEVER);
        }
    }
}
