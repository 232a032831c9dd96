package dev.lockstep.threads.scheduler;

/**
 * Lets time pass for busy retries that wake each other, as when they share a lock. Each of them blocks before it has used
 * up a slice, so the clock that they read would never reach their deadlines.
 */
final class Contention {

    /** Contention begins shortly before the switches of one instant would count as a livelock. */
    private static final int FIRST_SWITCHES = Scheduler.MAX_SWITCHES_PER_INSTANT / 10 * 9;

    /** From then on, this many switches count as a slice. */
    private static final int SWITCHES_PER_SLICE = 10;

    /** Contention ends if no slice is used up for this long. */
    private static final long QUIET_NANOS = 10 * Scheduler.SLICE_NANOS;

    private final long spinLimitNanos;
    private long beganNanos;
    private long endsNanos = Long.MIN_VALUE;

    Contention(long spinLimitNanos) {
        this.spinLimitNanos = spinLimitNanos;
    }

    /** Returns whether a thread that reads the clock after this many switches in one instant must wait for a slice. */
    boolean letsTimePass(long nowNanos, int switches) {
        if (switches <= (isOngoing(nowNanos) ? SWITCHES_PER_SLICE : FIRST_SWITCHES)) {
            return false;
        }
        beganNanos = isOngoing(nowNanos) ? beganNanos : nowNanos;
        endsNanos = nowNanos + QUIET_NANOS;
        return (nowNanos - beganNanos) / Spin.TIMED_LIMITS <= spinLimitNanos;
    }

    boolean isOngoing(long nowNanos) {
        return nowNanos < endsNanos;
    }
}
