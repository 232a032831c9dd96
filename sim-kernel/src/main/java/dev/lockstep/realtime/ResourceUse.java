package dev.lockstep.realtime;

import dev.lockstep.node.Internal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The resource usage of a real-time run since measurement began. A value that could not be measured is null, never 0.
 *
 * @param measuredNanos the wall-clock duration of the measurement, in nanoseconds
 * @param processCpuNanos the CPU time of the whole JVM, including JIT compilation and garbage collection
 * @param replicas the usage of each replica, in id order
 * @param clients the usage of the thread that all clients share, or null if there are no clients
 * @param conductor the usage of the threads that drive the workload and run observers and checks
 * @param garbage the garbage collection statistics
 * @param network the total usage of the threads that deliver messages
 * @param system the operating system's statistics: compiler and collector time, and time spent waiting for a core
 */
public record ResourceUse(
        long measuredNanos,
        @Nullable Long processCpuNanos,
        List<NodeUse> replicas,
        @Nullable ThreadUse clients,
        ThreadUse conductor,
        GarbageUse garbage,
        ThreadUse network,
        SystemUse system) {

    /**
     * A measurement is unreliable if other processes delayed the JVM's threads by more than this fraction of their CPU
     * time.
     */
    private static final double CONTENTION_THRESHOLD = 0.1;

    /** Makes a defensive copy of the list. */
    public ResourceUse {
        replicas = List.copyOf(replicas);
    }

    /**
     * Returns the time for which threads waited for cores that other processes were using, or null if it is unknown or
     * negligible. Threads also wait for each other, so the estimate is the minimum of their wait time and the CPU time
     * of other processes.
     */
    @Internal
    public @Nullable Long contendedNanos() {
        Long waitedNanos = system.waitedNanos();
        Long othersNanos = system.othersNanos();
        if (waitedNanos == null || othersNanos == null || processCpuNanos == null) {
            return null;
        }
        return isContended(waitedNanos, othersNanos, processCpuNanos, measuredNanos)
                ? Long.valueOf(Math.min(waitedNanos, othersNanos))
                : null;
    }

    /** Returns whether other processes made a measurement unreliable. All times have the same unit. */
    @Internal
    public static boolean isContended(double waited, double othersCpu, double processCpu, double measured) {
        // the background work of an idle machine would exceed the threshold of a light load
        boolean wereOthersBusy = othersCpu > CONTENTION_THRESHOLD * measured;
        return wereOthersBusy && Math.min(waited, othersCpu) > CONTENTION_THRESHOLD * processCpu;
    }

    /**
     * The resource usage of one replica.
     *
     * @param node the id of the replica
     * @param callbacks the number of callbacks: starts, messages and timers
     * @param use the CPU time and allocation of its thread, or of its turns on the threads of a pool
     */
    public record NodeUse(int node, long callbacks, ThreadUse use) {}
}
