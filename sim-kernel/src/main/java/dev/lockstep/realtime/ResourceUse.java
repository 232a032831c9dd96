package dev.lockstep.realtime;

import dev.lockstep.node.Internal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a run in real time used of the machine since measuring began. What could not be measured is null, never 0.
 *
 * @param measuredNanos wall time that was measured, in nanoseconds
 * @param processCpuNanos CPU time of the whole JVM, with its compiler and collector
 * @param replicas one for each replica, in the order of their ids
 * @param clients the thread that all clients share, or null if there are no clients
 * @param conductor the threads that drive the workload and run observers and checks
 * @param garbage what the collector did
 * @param network the threads that carry messages, added up
 * @param system what the operating system tells: compiler and collector, and threads that waited for a core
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

    /** Threads that others kept waiting for more than this share of the CPU time they got are no measure of anything. */
    private static final double DISTURBED = 0.1;

    /** Copies the list. */
    public ResourceUse {
        replicas = List.copyOf(replicas);
    }

    /** What is known where nobody tells of the network and of the operating system. */
    public ResourceUse(
            long measuredNanos,
            @Nullable Long processCpuNanos,
            List<NodeUse> replicas,
            @Nullable ThreadUse clients,
            ThreadUse conductor,
            GarbageUse garbage) {
        this(
                measuredNanos,
                processCpuNanos,
                replicas,
                clients,
                conductor,
                garbage,
                ThreadUse.UNKNOWN,
                SystemUse.UNKNOWN);
    }

    /**
     * Time for which threads waited for cores that other processes had, or null if that is not worth a word. At most what threads
     * waited, and at most what others took: threads also wait for each other.
     */
    @Internal
    public @Nullable Long keptWaitingNanos() {
        Long waitedNanos = system.waitedNanos();
        Long othersNanos = system.othersNanos();
        if (waitedNanos == null || othersNanos == null || processCpuNanos == null) {
            return null;
        }
        long keptNanos = Math.min(waitedNanos, othersNanos);
        return keptNanos > DISTURBED * processCpuNanos ? keptNanos : null;
    }

    /**
     * What one replica used.
     *
     * @param node its id
     * @param callbacks number of callbacks: boots, messages handled, timers expired
     * @param use CPU time and allocation of its thread, or of its turns on the threads of a pool
     */
    public record NodeUse(int node, long callbacks, ThreadUse use) {}
}
