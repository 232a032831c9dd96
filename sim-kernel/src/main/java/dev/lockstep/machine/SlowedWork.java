package dev.lockstep.machine;

import dev.lockstep.node.Internal;

/** An interval of CPU or disk time that shrinks when a slowdown ends. It runs at the lowest factor since it was requested. */
@Internal
public final class SlowedWork {

    private long startNanos;
    private long endNanos;
    private double factor;

    /** Creates work whose interval already includes the factor. */
    public SlowedWork(long startNanos, long endNanos, double factor) {
        this.startNanos = startNanos;
        this.endNanos = endNanos;
        this.factor = factor;
    }

    public long startNanos() {
        return startNanos;
    }

    public long endNanos() {
        return endNanos;
    }

    public double factor() {
        return factor;
    }

    public long remainingNanos(long nowNanos) {
        return Math.max(0, endNanos - Math.max(nowNanos, startNanos));
    }

    /** Runs the rest of the work from {@code fromNanos}, or from now if that is later, and returns the service time saved. */
    public long reschedule(long nowNanos, long fromNanos, double newFactor) {
        if (endNanos <= nowNanos) {
            return 0;
        }
        long beforeNanos = remainingNanos(nowNanos);
        long afterNanos = shorten(beforeNanos, factor, newFactor);
        factor = Math.min(factor, newFactor);
        startNanos = Math.max(nowNanos, fromNanos);
        endNanos = startNanos + afterNanos;
        return beforeNanos - afterNanos;
    }

    /** Converts a duration to a new factor, if that is lower. */
    public static long shorten(long nanos, double factor, double newFactor) {
        return newFactor < factor ? Math.round(nanos / factor * newFactor) : nanos;
    }
}
