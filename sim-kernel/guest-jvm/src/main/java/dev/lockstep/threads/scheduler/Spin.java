package dev.lockstep.threads.scheduler;

import java.util.Collection;

/** The time for which a thread has run without blocking, and what it has polled meanwhile. */
final class Spin {
    /** A loop that reads the clock may be waiting for a deadline, and can run for this many spin limits. */
    static final int TIMED_LIMITS = 15;

    private static final long LONG_NANOS = 100_000_000;

    /** The virtual time since the thread last blocked. */
    long nanos;

    /** The part of {@link #nanos} that was spent waiting for input, and does not count towards the spin limit. */
    private long excusedNanos;

    /** The value of {@link #nanos} when the thread last read a clock. */
    private long clockReadNanos;

    private boolean polledSocket;
    private boolean polledMemory;
    private boolean sawEndOfStream;

    /** Whether the thread polled a socket in its last whole slice. */
    private boolean awaitsSocket;

    /** Whether the thread polled another thread in its last whole slice. */
    private boolean awaitsThread;

    void record(Poll poll) {
        polledSocket |= poll == Poll.SOCKET;
        polledMemory |= poll == Poll.MEMORY;
        sawEndOfStream |= poll == Poll.END_OF_STREAM;
    }

    void recordClockRead() {
        clockReadNanos = nanos;
    }

    /** Adds a slice. A thread that reads a closed stream in every slice spins, whatever else it polls. */
    void addSlice(long sliceNanos) {
        nanos += sliceNanos;
        awaitsSocket = polledSocket && !sawEndOfStream;
        awaitsThread = polledMemory && !sawEndOfStream;
        excusedNanos = awaitsSocket ? nanos : excusedNanos;
        polledSocket = polledMemory = sawEndOfStream = false;
    }

    /**
     * Returns whether the thread has spun for longer than the limit, with no input that it could be waiting for.
     *
     * @param takesMessages whether input arrives as messages, for which no thread waits, instead of through sockets
     */
    boolean exceeds(long limitNanos, Collection<GuestThread> threads, boolean takesMessages) {
        if (unexcusedNanos() > limitNanos
                && awaitsThread
                && (threads.stream().anyMatch(Spin::canBringInput) || (takesMessages && isIdle(threads)))) {
            excusedNanos = nanos;
        }
        return unexcusedNanos() > limitNanos;
    }

    /** Returns whether a thread that exceeds the limit may continue, because it keeps reading the clock. */
    boolean mayAwaitDeadline(long limitNanos) {
        return nanos - clockReadNanos <= limitNanos && unexcusedNanos() / TIMED_LIMITS <= limitNanos;
    }

    /** Returns whether the thread has run for long without awaiting input, and has read the clock in its last slice. */
    boolean hasRetriedForLong() {
        return !isPolling() && unexcusedNanos() > LONG_NANOS && nanos - clockReadNanos <= Scheduler.SLICE_NANOS;
    }

    /** Returns the time that counts towards the spin limit. */
    long unexcusedNanos() {
        return nanos - excusedNanos;
    }

    /** Returns whether the thread spent its last slice waiting for input. */
    boolean isPolling() {
        return awaitsSocket || awaitsThread;
    }

    /** Returns whether the thread has waited for input for so long that it is unlikely to be in the middle of some work. */
    boolean hasPolledForLong() {
        return isPolling() && nanos > LONG_NANOS;
    }

    void end() {
        nanos = excusedNanos = clockReadNanos = 0;
        polledSocket = polledMemory = sawEndOfStream = awaitsSocket = awaitsThread = false;
    }

    /** Returns whether the process has answered all calls of the host, and so waits for the next message. */
    private static boolean isIdle(Collection<GuestThread> threads) {
        return threads.stream().noneMatch(thread -> thread.isCall);
    }

    /** Returns whether a thread will run again without the help of the threads that poll each other. */
    private static boolean canBringInput(GuestThread thread) {
        return thread.spin.nanos > 0
                ? thread.spin.awaitsSocket || !thread.spin.awaitsThread
                : !thread.isBlocked || thread.waitsForOutside || thread.deadline != Incarnation.NEVER;
    }
}
