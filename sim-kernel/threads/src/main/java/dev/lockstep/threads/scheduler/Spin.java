package dev.lockstep.threads.scheduler;

import java.util.Collection;

/** The time for which a thread has run without blocking, and what it has polled meanwhile. */
final class Spin {
    private static final long LONG_NANOS = 100_000_000;

    /** The virtual time since the thread last blocked. */
    long nanos;

    /** The part of {@link #nanos} that was spent waiting for input, and does not count towards the spin limit. */
    private long excusedNanos;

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
        if (nanos - excusedNanos > limitNanos
                && awaitsThread
                && (threads.stream().anyMatch(Spin::canBringInput) || (takesMessages && isIdle(threads)))) {
            excusedNanos = nanos;
        }
        return nanos - excusedNanos > limitNanos;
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
        nanos = excusedNanos = 0;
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
