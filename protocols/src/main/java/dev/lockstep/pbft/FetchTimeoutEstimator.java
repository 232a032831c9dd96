package dev.lockstep.pbft;

import dev.lockstep.node.NodeContext;

/**
 * The adaptive timeout for state transfer fetches and {@link RepairTimeout}: the smoothed round-trip time plus four times its mean deviation
 * (Jacobson and Karels 1988, RFC 6298), and at least twice the round-trip time. It doubles after each consecutive
 * expiry.
 */
final class FetchTimeoutEstimator {

    /** The minimum timeout. A shorter one would not save enough time to justify another message. */
    static final long MIN_NANOS = 1_000_000;

    private static final int MAX_DOUBLINGS = 20;

    private final long maxNanos;
    private boolean measured;
    private long smoothedNanos;
    private long deviationNanos;
    private int doublings;

    /** Creates an estimator whose initial and maximum timeout is {@code maxNanos}. */
    FetchTimeoutEstimator(long maxNanos) {
        this.maxNanos = maxNanos;
    }

    /** Records a round-trip time sample, and resets the backoff. */
    void addSample(long nanos) {
        if (measured) {
            deviationNanos += (Math.abs(nanos - smoothedNanos) - deviationNanos) / 4;
            smoothedNanos += (nanos - smoothedNanos) / 8;
        } else {
            smoothedNanos = nanos;
            deviationNanos = nanos / 2;
            measured = true;
        }
        doublings = 0;
    }

    /** Doubles the timeout after it has expired. */
    void backOff() {
        doublings = Math.min(MAX_DOUBLINGS, doublings + 1);
    }

    long nanos() {
        if (!measured) {
            return maxNanos;
        }
        long estimate = Math.max(MIN_NANOS, Math.max(2 * smoothedNanos, smoothedNanos + 4 * deviationNanos));
        return Math.min(maxNanos, estimate << doublings);
    }

    /** Restarts the fetch timer with the current timeout. */
    void setTimer(NodeContext context) {
        context.setTimer(PbftTimer.FETCH, nanos());
    }
}
