package dev.lockstep.realtime;

import dev.lockstep.node.Internal;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The heap in use at the end of a run, after full collections.
 *
 * @param bytes the total, including nodes, messages, and the state of observers and checks
 * @param recordBytes the part taken by a retained event record; 0 if the events were checked and discarded during the
 *     run
 */
public record HeapUse(long bytes, long recordBytes) {

    /** Forces full collections, and returns the size of the reachable objects. */
    @Internal
    public static long live() {
        return LiveHeap.measure().bytes();
    }

    /** Returns whether the collector counts whole pages or regions as used, so that only {@link #live} is accurate. */
    @Internal
    public static boolean countsPages() {
        return LiveHeap.isSet("UseZGC") || LiveHeap.isSet("UseShenandoahGC");
    }

    /** Returns the garbage collector of this JVM as its option names it, such as {@code G1GC} or {@code ZGC}, if it is known. */
    @Internal
    public static Optional<String> collector() {
        return Stream.of("G1GC", "ParallelGC", "SerialGC", "ZGC", "ShenandoahGC", "EpsilonGC")
                .filter(name -> LiveHeap.isSet("Use" + name))
                .findFirst();
    }

    /** Collects garbage, and returns the bytes that are still in use. */
    @Internal
    public static long collected() {
        var heap = ManagementFactory.getMemoryMXBean();
        heap.gc();
        return heap.getHeapMemoryUsage().getUsed();
    }
}
