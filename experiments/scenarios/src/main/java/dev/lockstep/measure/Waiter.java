package dev.lockstep.measure;

import static dev.lockstep.measure.Availability.NEVER;

/**
 * The current wait of a client or a group: an interval in which it has an unserved operation and none of its operations succeeds.
 * Ids increase in invocation order, and an operation no longer counts once a newer one has succeeded, so a success ends all
 * waiting unless the newest operation is still pending.
 */
abstract class Waiter {

    static final long NONE = -1;

    long waitingSinceNanos = NONE;
    long newestPendingId = NONE;
    long newestSucceededId = NONE;
    long lastSuccessNanos = NONE;
    private long lastFailureNanos;

    /** The operation that ended idle time after the last failure, or NONE. That time counts only if it fails too. */
    private long afterIdleId = NONE;

    private long afterIdleNanos;

    /** Receives waits. */
    interface Sink {

        /** The next success was at {@code resumedNanos}, or NEVER. */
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

    /** Drops the current wait and its operations. */
    final void forget() {
        waitingSinceNanos = NONE;
        newestPendingId = NONE;
        afterIdleId = NONE;
    }

    /** Passes on the waits that no success has ended. Without a pending operation, the last one ends at the last failure. */
    final void unfinished(long endNanos, boolean isPending, Sink sink) {
        if (afterIdleId != NONE) {
            sink.waited(waitingSinceNanos, lastFailureNanos, NEVER);
            sink.waited(afterIdleNanos, endNanos, NEVER);
        } else if (waitingSinceNanos != NONE) {
            sink.waited(waitingSinceNanos, isPending ? endNanos : lastFailureNanos, NEVER);
        }
    }
}
