package dev.lockstep.measure.availability;

import static dev.lockstep.measure.window.ObservedPeriod.NEVER;

/**
 * Tracks the current wait of a client or group: an interval in which it has a request outstanding and none is served. Ids
 * increase in invocation order, and a request stops counting once a newer one has been served. The wait therefore ends unless
 * the newest request is still pending. A failure does not end it, but idle time counts only between two failures, so that a
 * cluster which rejects requests at once is down. Idle time after a late success never counts.
 */
abstract class Waiter {

    static final long NONE = -1;

    long waitingSinceNanos = NONE;
    long newestPendingId = NONE;
    long newestServedId = NONE;

    /** When the newest of the served requests was invoked. */
    long servedRequestNanos = NONE;

    private long lastFailureNanos;

    /** The time of the last failure if it was a late success, which shows that service has resumed; otherwise NEVER. */
    private long lateSuccessNanos = NEVER;

    /** The first request after the idle time that followed the last failure, or NONE. */
    private long afterIdleId = NONE;

    private long afterIdleNanos;

    /** A consumer of waits. */
    interface Sink {

        /** Accepts a wait. {@code resumedNanos} is the time of the success that ended or followed it, or NEVER. */
        void waited(long fromNanos, long untilNanos, long resumedNanos);
    }

    /** Called when a wait has ended, before any field changes. */
    abstract void waited(long fromNanos, long untilNanos, long resumedNanos);

    final void invoked(long timeNanos, long id) {
        boolean wasIdle = newestPendingId == NONE && timeNanos > lastFailureNanos;
        if (waitingSinceNanos == NONE) {
            waitingSinceNanos = timeNanos;
        } else if (wasIdle && lateSuccessNanos != NEVER) {
            waited(waitingSinceNanos, lateSuccessNanos, lateSuccessNanos);
            waitingSinceNanos = timeNanos;
        } else if (wasIdle) {
            afterIdleId = id;
            afterIdleNanos = timeNanos;
        }
        newestPendingId = id;
    }

    final void failed(long timeNanos, long id, boolean isLateSuccess) {
        if (id > newestServedId) {
            lastFailureNanos = timeNanos;
            lateSuccessNanos = isLateSuccess ? timeNanos : NEVER;
            afterIdleId = NONE;
            newestPendingId = id == newestPendingId ? NONE : newestPendingId;
        }
    }

    final void served(long timeNanos, long id, long invokedNanos) {
        if (afterIdleId != NONE && id >= afterIdleId) {
            waited(waitingSinceNanos, lastFailureNanos, timeNanos);
            waited(afterIdleNanos, timeNanos, timeNanos);
        } else if (waitingSinceNanos != NONE) {
            waited(waitingSinceNanos, timeNanos, timeNanos);
        }
        afterIdleId = NONE;
        newestServedId = Math.max(newestServedId, id);
        servedRequestNanos = Math.max(servedRequestNanos, invokedNanos);
        newestPendingId = newestPendingId > id ? newestPendingId : NONE;
        waitingSinceNanos = newestPendingId == NONE ? NONE : timeNanos;
    }

    /** Returns whether the current wait has lasted beyond a time that has passed. */
    final boolean isUnservedAfter(long timeNanos) {
        return waitingSinceNanos != NONE && (newestPendingId != NONE || lastFailureNanos > timeNanos);
    }

    /** Drops the current wait and its requests. */
    final void forget() {
        waitingSinceNanos = NONE;
        newestPendingId = NONE;
        afterIdleId = NONE;
    }

    /** Reports the waits that no served request has ended. If none is pending, the last wait ends at the last failure. */
    final void unfinished(long endNanos, boolean isPending, Sink sink) {
        if (afterIdleId != NONE) {
            sink.waited(waitingSinceNanos, lastFailureNanos, NEVER);
            sink.waited(afterIdleNanos, endNanos, NEVER);
        } else if (waitingSinceNanos != NONE && isPending) {
            sink.waited(waitingSinceNanos, endNanos, NEVER);
        } else if (waitingSinceNanos != NONE) {
            sink.waited(waitingSinceNanos, lastFailureNanos, lateSuccessNanos);
        }
    }
}
