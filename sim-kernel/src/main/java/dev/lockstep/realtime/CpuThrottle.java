package dev.lockstep.realtime;

import java.util.concurrent.locks.LockSupport;

/**
 * Simulates a slow CPU: after each callback, the thread sleeps for the extra time that the callback would have taken.
 * Short delays accumulate until they are long enough to sleep for.
 */
final class CpuThrottle {

    private static final long MIN_SLEEP_NANOS = 200_000;

    private final RunState run;
    private volatile double requestedFactor = 1;
    private double factor = 1;
    private long cpuBeforeNanos;
    private double owedNanos;

    CpuThrottle(RunState run) {
        this.run = run;
    }

    /** Sets the slowdown factor, which must be at least 1, and shortens a sleep if it is lower. Thread-safe. */
    void setFactor(double requested) {
        requestedFactor = requested;
    }

    void callbackBegins() {
        factor = requestedFactor;
        if (factor > 1) {
            cpuBeforeNanos = ThreadUse.currentCpuNanos();
        }
    }

    void callbackEnds() {
        if (factor > 1) {
            owedNanos += (ThreadUse.currentCpuNanos() - cpuBeforeNanos) * (factor - 1);
            if (owedNanos >= MIN_SLEEP_NANOS) {
                sleep();
                owedNanos = 0;
            }
        }
    }

    private void sleep() {
        while (owedNanos >= 1 && !run.termination().isOver()) {
            long startNanos = run.clock().nowNanos();
            LockSupport.parkNanos(this, Math.min((long) owedNanos, SlowSyncs.POLL_NANOS));
            double lowest = Math.min(factor, requestedFactor);
            owedNanos = (owedNanos - (double) (run.clock().nowNanos() - startNanos)) * (lowest - 1) / (factor - 1);
            factor = lowest;
        }
    }
}
