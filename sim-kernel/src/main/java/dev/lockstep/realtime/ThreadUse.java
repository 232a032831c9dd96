package dev.lockstep.realtime;

import com.sun.management.ThreadMXBean;
import dev.lockstep.hosting.DelegatedCpu;
import dev.lockstep.node.Internal;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What threads used of the machine. What the JVM could not measure is null, never 0.
 *
 * @param cpuNanos CPU time in nanoseconds
 * @param allocatedBytes bytes allocated on the heap
 */
public record ThreadUse(@Nullable Long cpuNanos, @Nullable Long allocatedBytes) {

    /** Nothing could be measured. */
    static final ThreadUse UNKNOWN = new ThreadUse(null, null);

    private static final @Nullable ThreadMXBean BEAN =
            ManagementFactory.getThreadMXBean() instanceof ThreadMXBean bean ? bean : null;

    /** From what the JVM says, which is negative for what it does not know: a virtual thread, a thread that has ended. */
    static ThreadUse of(long cpuNanos, long allocatedBytes) {
        return new ThreadUse(cpuNanos < 0 ? null : cpuNanos, allocatedBytes < 0 ? null : allocatedBytes);
    }

    /** What a platform thread has used since it began. */
    public static ThreadUse of(Thread thread) {
        return BEAN == null
                ? UNKNOWN
                : of(BEAN.getThreadCpuTime(thread.getId()), BEAN.getThreadAllocatedBytes(thread.getId()));
    }

    /** What platform threads have used together since they began. */
    static ThreadUse sum(List<Thread> threads) {
        ThreadUse sum = new ThreadUse(0L, 0L);
        for (Thread thread : threads) {
            sum = sum.plus(of(thread));
        }
        return sum;
    }

    /** Both together; what is not known of one is not known of the sum. */
    @Internal
    public ThreadUse plus(ThreadUse other) {
        return new ThreadUse(sum(cpuNanos, other.cpuNanos), sum(allocatedBytes, other.allocatedBytes));
    }

    private static @Nullable Long sum(@Nullable Long one, @Nullable Long other) {
        return one == null || other == null ? null : Long.valueOf(one + other);
    }

    /** CPU time of the calling thread, or -1. */
    static long currentCpuNanos() {
        try {
            return BEAN == null ? -1 : BEAN.getCurrentThreadCpuTime() + DelegatedCpu.nanos();
        } catch (UnsupportedOperationException ofVirtualThread) {
            return -1;
        }
    }

    /** Bytes allocated by the calling thread, or -1. */
    static long currentAllocatedBytes() {
        return BEAN == null
                ? -1
                : BEAN.getThreadAllocatedBytes(Thread.currentThread().getId());
    }

    /** What was used since. */
    public ThreadUse since(ThreadUse before) {
        return new ThreadUse(difference(cpuNanos, before.cpuNanos), difference(allocatedBytes, before.allocatedBytes));
    }

    static @Nullable Long difference(@Nullable Long after, @Nullable Long before) {
        return after == null || before == null ? null : after - before;
    }
}
