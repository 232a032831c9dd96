package dev.lockstep.pbft;

import static dev.lockstep.node.NodeAssertions.check;

import dev.lockstep.node.NodeContext;
import dev.lockstep.pbft.ClientMessage.Request;
import org.jspecify.annotations.Nullable;

/**
 * The view-change timer (OSDI'99 §4.4, §4.5.2). It runs while any request is pending, and restarts only when the oldest
 * request executes. Otherwise a primary could starve some clients while serving others. Requests from an earlier view
 * do not restart it either. A faulty primary could execute one before each deadline, and so exceed the {@link LivenessBound}.
 *
 * <p>The primary runs the timer too. If f faulty replicas commit a batch with only some correct replicas, the primary
 * may be among those that lack it, and without the primary too few replicas would request a view change.
 *
 * <p>Halfway, the replica relays the request and fetches the batches that it lacks. Otherwise it would blame the primary for a
 * client's message that one of them did not receive.
 *
 * <p>During a view change, the timer starts once a quorum has requested the view. The timeout doubles after each
 * expiry. Joining a view change or rejecting a new view does not double it; otherwise a few consecutive faulty
 * primaries could raise it to hours. Only the execution of the oldest request resets the timeout. A client that sends
 * conflicting requests to different replicas can stall a batch, and if other requests reset the timeout, no view would
 * last long enough for the requests in that batch.
 */
final class ViewTimer {

    /** Caps the backoff at 65,536 times the initial timeout. */
    private static final int MAX_DOUBLINGS = 16;

    private final Replica replica;
    private final RequestPool pool;
    private final long timeoutNanos;
    private boolean running;
    /** The oldest pending request when the timer was started, or null if there was none. */
    private @Nullable Request awaited;

    /** Whether the timer has expired and has not been restarted. */
    private boolean expired;
    /** The number of consecutive views that ended in a timeout at this replica. */
    private int consecutiveTimeouts;

    ViewTimer(Replica replica, RequestPool pool) {
        this.replica = replica;
        this.pool = pool;
        timeoutNanos = replica.options.viewChangeTimeout().toNanos();
    }

    /** Starts the timer for a newly pending request, unless it is running or a view change is in progress. */
    void requestArrived(NodeContext context) {
        if (!running && replica.isActive()) {
            start(context);
        }
    }

    /** Called after execution advances. If the awaited request has executed, resets the backoff and the timer. */
    void executed(NodeContext context) {
        if (!replica.isActive()) {
            return;
        }
        Request first = awaited;
        if (running && first != null && pool.isWaiting(first)) {
            return;
        }
        consecutiveTimeouts = 0;
        if (pool.oldest() != null) {
            start(context);
        } else {
            stop(context);
        }
    }

    /** Stops the timer until a quorum has requested the new view. */
    void viewChangeStarted(NodeContext context) {
        if (expired) {
            expired = false;
            consecutiveTimeouts++;
        }
        stop(context);
    }

    /** Starts the timer, if it is not running, because a quorum has requested the pending view. */
    void quorumRequestedView(NodeContext context) {
        if (!running) {
            start(context);
        }
    }

    /** Updates the timer on entering a view. If a request is pending, a running timer keeps its deadline. */
    void viewEntered(NodeContext context) {
        if (pool.oldest() == null) {
            stop(context);
        } else if (!running) {
            start(context);
        }
    }

    /** Records that the timer has expired. */
    void expired() {
        running = false;
        expired = true;
    }

    /** Asserts that, in an active view, the timer runs only while a request is pending, and always while one is awaited. */
    void checkState() {
        check(!running || pool.isWaiting(), "the view-change timer runs only for a pending request");
        check(running || pool.oldest() == null, "the view-change timer runs while a request is awaited");
    }

    boolean isRunning() {
        return running;
    }

    /** Asserts that a deadline moves only after an execution. Otherwise a primary could starve a request. */
    void checkNotPostponed() {
        if (isRunning()) {
            Request watched = awaited;
            check(
                    replica.isActive() && (watched == null || !pool.isWaiting(watched)),
                    "the view-change timer restarts only when its request has executed");
        }
    }

    private void start(NodeContext context) {
        checkNotPostponed();
        running = true;
        expired = false;
        awaited = pool.oldest();
        int doublings = Math.clamp(consecutiveTimeouts - 1, 0, MAX_DOUBLINGS);
        long nanos = timeoutNanos << doublings;
        context.setTimer(PbftTimer.VIEW_CHANGE, nanos);
        context.setTimer(PbftTimer.OVERDUE, nanos / 2);
    }

    private void stop(NodeContext context) {
        if (running) {
            running = false;
            context.cancelTimer(PbftTimer.VIEW_CHANGE);
            context.cancelTimer(PbftTimer.OVERDUE);
        }
    }
}
