package dev.lockstep.realtime;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The true time of a run: the wall-clock time since its start, excluding suspensions. It is started before any node.
 */
final class HostClock {

    private record Suspension(Instant from, Instant until) {}

    private final List<Suspension> suspensions = new CopyOnWriteArrayList<>();
    /** Held during a suspension. Not a monitor, because waits for those are reported as contention. */
    private final Lock gate = new ReentrantLock();

    private volatile long originNanos;
    private volatile Instant origin = Instant.now();
    private volatile boolean isStarted;
    private volatile boolean isSuspended;
    private volatile Instant suspendedSince = Instant.MAX;

    void start() {
        originNanos = System.nanoTime();
        origin = Instant.now();
        isStarted = true;
    }

    boolean isStarted() {
        return isStarted;
    }

    /** Converts an instant outside any suspension to the time of the run. */
    long nanosAt(Instant moment) {
        long nanos = Duration.between(origin, moment).toNanos();
        for (Suspension suspension : suspensions) {
            if (suspension.until.isBefore(moment)) {
                nanos -= Duration.between(suspension.from, suspension.until).toNanos();
            }
        }
        return nanos;
    }

    /** Returns the current time of the run. Blocks while another thread has suspended the clock. */
    long nowNanos() {
        while (true) {
            long fromNanos = originNanos;
            long nanos = System.nanoTime();
            if (!isSuspended && fromNanos == originNanos) {
                return nanos - fromNanos;
            }
            gate.lock();
            gate.unlock();
        }
    }

    /**
     * Runs a task while the clock is stopped, so that no timer expires and no latency grows because of it. Every other
     * thread blocks when it next reads the clock, which a node does before each callback. The task must not read the
     * clock.
     */
    void suspend(Runnable task) {
        gate.lock();
        try {
            isSuspended = true;
            long fromNanos = System.nanoTime();
            suspendedSince = Instant.now();
            try {
                task.run();
            } finally {
                resume(fromNanos);
            }
        } finally {
            gate.unlock();
        }
    }

    boolean wasSuspendedAt(Instant moment) {
        return moment.isAfter(suspendedSince)
                || suspensions.stream().anyMatch(past -> moment.isAfter(past.from) && !moment.isAfter(past.until));
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // guarded by the lock
    private void resume(long fromNanos) {
        suspensions.add(new Suspension(suspendedSince, Instant.now()));
        suspendedSince = Instant.MAX;
        originNanos += System.nanoTime() - fromNanos;
        isSuspended = false;
    }
}
