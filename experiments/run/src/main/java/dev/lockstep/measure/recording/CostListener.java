package dev.lockstep.measure.recording;

import dev.lockstep.node.Internal;
import java.util.List;

/** Receives what the protocol's own code costs the JVM in a simulated run, in the order of time. */
@Internal
public interface CostListener {
    /** The error for real threads. */
    String ONLY_SIMULATED =
            "the protocol's own allocation and heap are measured only in a simulation; on real threads, use"
                    + " resources.per_replica_operation_allocated_bytes and resources.per_replica_heap_mib";

    /** The size of a heap that was too large to traverse. */
    long UNKNOWN = -1;

    /**
     * Receives what one callback of a replica allocated.
     *
     * @param kind the kind of message, the name of the timer, or {@code restart}
     */
    void allocated(long timeNanos, int replica, String kind, long bytes);

    /** Receives the heap of a replica that is up. It is incomplete if a part could not be read. */
    void retained(long timeNanos, int replica, long bytes, boolean isComplete);

    /** Returns the times before the end of the run at which heaps are needed, and {@link Long#MAX_VALUE} for that end. */
    default List<Long> heapTimesNanos() {
        return List.of();
    }
}
