package dev.lockstep.realtime;

import com.sun.management.ThreadMXBean;
import dev.lockstep.hosting.DelegatedCpu;
import dev.lockstep.node.Internal;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The resource usage of one or more threads. A value that the JVM could not measure is null, never 0.
 *
 * @param cpuNanos the CPU time in nanoseconds
 * @param allocatedBytes the bytes allocated on the heap
 */
public record ThreadUse(@Nullable Long cpuNanos, @Nullable Long allocatedBytes) {

    /** The value for which nothing could be measured. */
    static final ThreadUse UNKNOWN = new ThreadUse(null, null);

    private static final @Nullable ThreadMXBean BEAN =
            ManagementFactory.getThreadMXBean() instanceof ThreadMXBean bean ? bean : null;

    /**
     * Converts the JVM's readings, which are negative if unavailable, as for a virtual thread or one that has ended.
     */
    static ThreadUse of(long cpuNanos, long allocatedBytes) {
        return new ThreadUse(cpuNanos < 0 ? null : cpuNanos, allocatedBytes < 0 ? null : allocatedBytes);
    }

    /** Returns the usage of a platform thread since it started. */
    public static ThreadUse of(Thread thread) {
        return BEAN == null
                ? UNKNOWN
                : of(BEAN.getThreadCpuTime(thread.threadId()), BEAN.getThreadAllocatedBytes(thread.threadId()));
    }

    /** Returns the total usage of platform threads since they started. */
    static ThreadUse sum(List<Thread> threads) {
        ThreadUse sum = new ThreadUse(0L, 0L);
        for (Thread thread : threads) {
            sum = sum.plus(of(thread));
        }
        return sum;
    }

    /** Returns the sum. A value that is unknown in either operand is unknown in the sum. */
    @Internal
    public ThreadUse plus(ThreadUse other) {
        return new ThreadUse(sum(cpuNanos, other.cpuNanos), sum(allocatedBytes, other.allocatedBytes));
    }

    private static @Nullable Long sum(@Nullable Long one, @Nullable Long other) {
        return one == null || other == null ? null : Long.valueOf(one + other);
    }

    /** Returns the CPU time of the calling thread, or -1 if it is unavailable. */
    static long currentCpuNanos() {
        try {
            return BEAN == null ? -1 : BEAN.getCurrentThreadCpuTime() + DelegatedCpu.nanos();
        } catch (UnsupportedOperationException ofVirtualThread) {
            return -1;
        }
    }

    /** Returns the bytes allocated by the calling thread, or -1 if that is unavailable. */
    static long currentAllocatedBytes() {
        return BEAN == null
                ? -1
                : BEAN.getThreadAllocatedBytes(Thread.currentThread().threadId());
    }

    /** Returns the usage since an earlier reading. */
    public ThreadUse since(ThreadUse before) {
        return new ThreadUse(difference(cpuNanos, before.cpuNanos), difference(allocatedBytes, before.allocatedBytes));
    }

    static @Nullable Long difference(@Nullable Long after, @Nullable Long before) {
        return after == null || before == null ? null : after - before;
    }
}
