package dev.lockstep.realtime;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.node.RunRejectedException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The termination state of a run: whether it is over, and the failure that ended it, if any. Any thread may end the
 * run.
 */
final class Termination {

    private final AtomicReference<@Nullable Failure> failure = new AtomicReference<>();
    private volatile boolean over;

    /** The failure that ended a run prematurely. */
    record Failure(String component, int node, long timeNanos, Throwable cause) {

        /**
         * Returns the exception to throw: a violation with its position in the run, the rejection of its input, or
         * otherwise an internal error.
         */
        RuntimeException exception(long seed, boolean asViolation) {
            if (asViolation && cause instanceof InvariantViolation violation) {
                return violation.at(seed, timeNanos, 0, node);
            }
            if (cause instanceof RunRejectedException rejected) {
                return rejected;
            }
            return new IllegalStateException(
                    component + " failed at " + timeNanos + " ns of real time (seed " + seed + "): " + cause, cause);
        }
    }

    boolean isOver() {
        return over;
    }

    void end() {
        over = true;
    }

    /** Ends the run because a node's callback failed. Only the first failure is reported. */
    void failNode(int node, long timeNanos, Throwable cause) {
        fail(new Failure("node " + node, node, timeNanos, cause));
    }

    /** Ends the run because an observer, an action or the network failed. {@code node} is the node concerned, or -1. */
    void failCoordinator(int node, long timeNanos, Throwable cause) {
        String about = node < 0 ? "" : ", busy with node " + node + ",";
        fail(new Failure("an observer, an action or the network" + about, node, timeNanos, cause));
    }

    @Nullable
    Failure failure() {
        return failure.get();
    }

    private void fail(Failure first) {
        failure.compareAndSet(null, first);
        end();
    }
}
