package dev.lockstep.hosting;

import dev.lockstep.node.Internal;
import java.lang.management.ManagementFactory;

/** The CPU time that other threads have spent on behalf of the current one, as the carriers of simulated threads do. */
@Internal
public final class DelegatedCpu {
    private static final ThreadLocal<long[]> NANOS = ThreadLocal.withInitial(() -> new long[1]);

    private DelegatedCpu() {}

    /** A thread that runs only while another one waits for it, and does that one's work. */
    public interface Delegate {
        /** The thread that it works for now. */
        Thread principal();
    }

    /** Attributes CPU time to the current thread. */
    public static void add(long nanos) {
        NANOS.get()[0] += nanos;
    }

    /** The CPU time of the current thread plus all that was attributed to it, in nanoseconds. */
    public static long includingOwnNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() + nanos();
    }

    /** All that was attributed to the current thread, in nanoseconds. */
    public static long nanos() {
        return NANOS.get()[0];
    }
}
