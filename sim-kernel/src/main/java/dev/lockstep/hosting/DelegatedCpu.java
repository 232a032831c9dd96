package dev.lockstep.hosting;

import dev.lockstep.node.Internal;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import org.jspecify.annotations.Nullable;

/**
 * Accounts for the CPU time that other threads, such as the carriers of simulated threads, spend on behalf of the
 * current thread.
 */
@Internal
public final class DelegatedCpu {
    private static final ThreadLocal<long[]> NANOS = ThreadLocal.withInitial(() -> new long[1]);

    private DelegatedCpu() {}

    /** Looks the bean up once, on first use, because each lookup searches all platform beans. */
    private static final class Threads {
        static final ThreadMXBean BEAN = ManagementFactory.getThreadMXBean();
    }

    /** A thread that works on behalf of another, and runs only while that thread waits for it. */
    public interface Delegate {
        /** Returns the thread on whose behalf this one is currently working. */
        Thread principal();
    }

    /** The blocker of a thread that is parked while its delegates work. */
    public interface Handoff {
        /** Returns the thread that is working now, or null. May be called by any thread. */
        @Nullable
        Thread worker();
    }

    /** Attributes CPU time to the current thread. */
    public static void add(long nanos) {
        NANOS.get()[0] += nanos;
    }

    /**
     * Returns the CPU time of the current thread plus the time attributed to it, in nanoseconds. Only the difference between two
     * readings has a meaning: a virtual thread reports no CPU time, so its elapsed time counts, which includes its delegates.
     */
    public static long includingOwnNanos() {
        long ownNanos = Threads.BEAN.getCurrentThreadCpuTime();
        return ownNanos < 0 ? System.nanoTime() : ownNanos + nanos();
    }

    /** Returns the CPU time attributed to the current thread, in nanoseconds. */
    public static long nanos() {
        return NANOS.get()[0];
    }
}
