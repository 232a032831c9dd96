package dev.lockstep.cli;

import java.time.Duration;

/**
 * Keeps garbage from filling the heap. The parallel collector expands the old generation to its maximum before it collects it, so a
 * simulated hour would keep a gigabyte of garbage resident.
 *
 * <p>A full collection is requested once the used heap exceeds its initial size plus twice what the last one left. With 300 MB at the
 * start and 100 MB alive, that is at 500 MB. The cost of collecting thus stays proportional to the garbage.
 */
final class GarbageLimit {
    /** The launcher sets this property if it has chosen the collector and the heap, except for the commands that only measure real time. */
    private static final String PROPERTY = "lockstep.limitGarbage";

    private static final Duration PERIOD = Duration.ofMillis(250);

    private final long initialBytes;
    private long liveBytes;

    GarbageLimit(long initialBytes) {
        this.initialBytes = initialBytes;
    }

    static void enforceIfRequested() {
        if (Boolean.getBoolean(PROPERTY)) {
            GarbageLimit limit = new GarbageLimit(Runtime.getRuntime().totalMemory());
            Thread.ofPlatform().name("lockstep-heap").daemon().start(limit::watch);
        }
    }

    boolean needsCollection(long usedBytes) {
        return usedBytes > initialBytes + 2 * liveBytes;
    }

    void collected(long usedBytes) {
        liveBytes = usedBytes;
    }

    private void watch() {
        try {
            while (true) {
                Thread.sleep(PERIOD);
                if (needsCollection(usedBytes())) {
                    System.gc();
                    collected(usedBytes());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static long usedBytes() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
