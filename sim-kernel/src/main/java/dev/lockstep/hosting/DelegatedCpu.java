package dev.lockstep.hosting;

import dev.lockstep.node.Internal;

/** The CPU time that other threads have spent on behalf of the current one, as the carriers of simulated threads do. */
@Internal
public final class DelegatedCpu {
    private static final ThreadLocal<long[]> NANOS = ThreadLocal.withInitial(() -> new long[1]);

    private DelegatedCpu() {}

    /** Attributes CPU time to the current thread. */
    public static void add(long nanos) {
        NANOS.get()[0] += nanos;
    }

    /** All that was attributed to the current thread, in nanoseconds. */
    public static long nanos() {
        return NANOS.get()[0];
    }
}
