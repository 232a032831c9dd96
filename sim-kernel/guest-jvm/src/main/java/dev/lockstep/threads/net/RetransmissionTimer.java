package dev.lockstep.threads.net;

import static dev.lockstep.threads.scheduler.Incarnation.NEVER;

/** The retransmission timer of RFC 6298, with Linux's bounds. */
final class RetransmissionTimer {
    private static final long INITIAL_NANOS = 1_000_000_000;
    private static final long MIN_MARGIN_NANOS = 200_000_000;
    private static final long MAX_NANOS = 120_000_000_000L;
    private static final int MAX_DOUBLINGS = 10;

    private long smoothedNanos = -1;
    private long variationNanos;
    private long timedSequence;
    private long timedSinceNanos = NEVER;
    private long deadlineNanos = NEVER;
    private int doublings;

    /** Starts to measure the round trip until {@code sequence} is acknowledged, unless a measurement is in progress. */
    void measure(long sequence, long nowNanos) {
        if (timedSinceNanos == NEVER) {
            timedSequence = sequence;
            timedSinceNanos = nowNanos;
        }
    }

    /** Karn's rule: the acknowledgement of a retransmitted segment is no sample. */
    void discardMeasurement() {
        timedSinceNanos = NEVER;
    }

    /** Stops the timer, because everything before {@code sequence} has been acknowledged. */
    void acknowledged(long sequence, long nowNanos) {
        if (timedSinceNanos != NEVER && sequence >= timedSequence) {
            sample(nowNanos - timedSinceNanos);
            discardMeasurement();
        }
        reset();
    }

    private void sample(long nanos) {
        boolean isFirst = smoothedNanos < 0;
        variationNanos = isFirst ? nanos / 2 : (3 * variationNanos + Math.abs(smoothedNanos - nanos)) / 4;
        smoothedNanos = isFirst ? nanos : (7 * smoothedNanos + nanos) / 8;
    }

    void reset() {
        deadlineNanos = NEVER;
        doublings = 0;
    }

    /** Starts the timer unless it is running. */
    void start(long nowNanos) {
        if (deadlineNanos == NEVER) {
            deadlineNanos = nowNanos + Math.min(MAX_NANOS, timeoutNanos() << doublings);
        }
    }

    /** Returns the timeout without backoff. */
    long timeoutNanos() {
        return smoothedNanos < 0 ? INITIAL_NANOS : smoothedNanos + Math.max(MIN_MARGIN_NANOS, 4 * variationNanos);
    }

    /** Stops the timer after a timeout, and doubles the next one. */
    void backOff() {
        deadlineNanos = NEVER;
        doublings = Math.min(MAX_DOUBLINGS, doublings + 1);
        discardMeasurement();
    }

    long deadlineNanos() {
        return deadlineNanos;
    }
}
