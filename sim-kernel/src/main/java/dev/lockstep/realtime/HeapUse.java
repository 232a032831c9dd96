package dev.lockstep.realtime;

import dev.lockstep.node.Internal;
import java.lang.management.ManagementFactory;

/**
 * Heap in use when a run has ended, after full collections.
 *
 * @param bytes all of it: nodes, messages, and the state of observers and checks
 * @param recordBytes the part that is a retained event record; 0 if the events were checked and discarded during the run
 */
public record HeapUse(long bytes, long recordBytes) {

    /** Collects garbage, and returns the bytes that are still in use. */
    @Internal
    public static long collected() {
        var heap = ManagementFactory.getMemoryMXBean();
        heap.gc();
        return heap.getHeapMemoryUsage().getUsed();
    }
}
