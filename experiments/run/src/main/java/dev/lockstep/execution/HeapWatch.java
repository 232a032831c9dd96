package dev.lockstep.execution;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Detects garbage collector thrashing. With a nearly full heap, a JVM can run back-to-back collections for minutes
 * before it throws an {@link OutOfMemoryError}. A time window counts as thrashing if the heap stayed nearly full and GC
 * pauses took nearly all of the time.
 *
 * <p>The same thread can enforce a {@link GarbageLimit}.
 */
public final class HeapWatch implements AutoCloseable {

    /** The likely causes if simulating a scenario exhausts the heap. */
    public static final String SCENARIO_CAUSES = "an open-loop rate above the cluster's capacity, whose backlog keeps"
            + " growing, a partition of a large cluster, the memory that the code under test keeps, or too many nodes, clients, groups, preloaded records, trace lines or edges of a graph";

    private static final long SAMPLE_MILLIS = 250;
    private static final long MIN_WINDOW_MILLIS = 2_500;

    /** A single collection of a large heap can take longer than a window. */
    private static final int MIN_WINDOW_COLLECTIONS = 4;

    /** A window of this length needs half as many collections, each of which takes about a second per gigabyte. */
    private static final long LONG_WINDOW_MILLIS = 7_500;

    private static final double FULL_FRACTION = 0.75;
    private static final double PAUSED_FRACTION = 0.9;

    private final Thread thread;
    private final @Nullable GarbageLimit limit;
    private volatile boolean isClosed;

    private HeapWatch(int windows, boolean limitsGarbage, Runnable action) {
        limit = limitsGarbage
                ? new GarbageLimit(Runtime.getRuntime().totalMemory(), HeapWatch::usedBytes, System::gc)
                : null;
        thread = new Thread(() -> watch(new Detector(windows), action), "lockstep-heap-watch");
        thread.setDaemon(true);
    }

    /**
     * Starts monitoring the heap.
     *
     * @param windows the number of consecutive thrashing windows that trigger the action
     * @param limitsGarbage whether to force collections, which only the owner of the JVM may decide
     * @param action runs at most once, on the monitoring thread; it should not allocate
     */
    public static HeapWatch start(int windows, boolean limitsGarbage, Runnable action) {
        HeapWatch watch = new HeapWatch(windows, limitsGarbage, action);
        watch.thread.start();
        return watch;
    }

    /** Returns the likely causes if a run with payloads exhausts the heap, given the option that omits them. */
    public static String payloadCauses(String option) {
        return "the bytes of the values in each replica's store, log and snapshots, which " + option
                + " omits, a backlog of requests, or the memory that the code under test keeps";
    }

    /** Returns false if another limit than the heap's was reached. */
    public static boolean isOfHeap(OutOfMemoryError error) {
        try {
            String reason = String.valueOf(error.getMessage());
            return !(reason.contains("native thread")
                    || reason.contains("Metaspace")
                    || reason.contains("class space")
                    || reason.contains("buffer memory"));
        } catch (OutOfMemoryError heapIsFull) {
            return true;
        }
    }

    private void watch(Detector detector, Runnable action) {
        try {
            awaitThrashing(detector);
        } catch (InterruptedException closed) {
            return;
        } catch (OutOfMemoryError exhausted) {
            // sampling allocates nothing, but loading the management classes does
        }
        if (!isClosed) {
            action.run();
        }
    }

    private void awaitThrashing(Detector detector) throws InterruptedException {
        // Sleep first, so that a short command never loads the management classes.
        Thread.sleep(MIN_WINDOW_MILLIS / 2);
        // the concurrent cycles of ZGC and Shenandoah are not pauses
        GarbageCollectorMXBean[] collectors = ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(collector -> !collector.getName().endsWith("Cycles"))
                .toArray(GarbageCollectorMXBean[]::new);
        while (true) {
            long pausedMillis = pausedMillis(collectors);
            long nowMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
            if (pausedMillis != pausedMillis(collectors)) {
                // a pause between the two clocks would count as work
                continue;
            }
            long collections = 0;
            for (GarbageCollectorMXBean collector : collectors) {
                collections += collector.getCollectionCount();
            }
            double used = usedBytes() / (double) Runtime.getRuntime().maxMemory();
            if (detector.isThrashing(nowMillis, used, collections, pausedMillis)) {
                return;
            }
            if (limit != null) {
                limit.enforce();
            }
            Thread.sleep(SAMPLE_MILLIS);
        }
    }

    private static long usedBytes() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    private static long pausedMillis(GarbageCollectorMXBean[] collectors) {
        long millis = 0;
        for (GarbageCollectorMXBean collector : collectors) {
            millis += collector.getCollectionTime();
        }
        return millis;
    }

    @Override
    public void close() {
        isClosed = true;
        thread.interrupt();
    }

    /** Detects thrashing from a series of samples. */
    static final class Detector {

        private final int windows;
        private int thrashed;
        private boolean isInWindow;
        private long startMillis;
        private long startCollections;
        private long startPausedMillis;

        Detector(int windows) {
            this.windows = windows;
        }

        /**
         * Adds a sample, and returns whether the JVM is thrashing. The collection count and pause time are totals since
         * JVM start.
         */
        boolean isThrashing(long nowMillis, double usedFraction, long collections, long pausedMillis) {
            if (usedFraction < FULL_FRACTION) {
                isInWindow = false;
                thrashed = 0;
                return false;
            }
            if (isInWindow) {
                long millis = nowMillis - startMillis;
                int needed = millis < LONG_WINDOW_MILLIS ? MIN_WINDOW_COLLECTIONS : MIN_WINDOW_COLLECTIONS / 2;
                if (millis < MIN_WINDOW_MILLIS || collections - startCollections < needed) {
                    return false;
                }
                thrashed = pausedMillis - startPausedMillis >= PAUSED_FRACTION * millis ? thrashed + 1 : 0;
            }
            isInWindow = true;
            startMillis = nowMillis;
            startCollections = collections;
            startPausedMillis = pausedMillis;
            return thrashed >= windows;
        }
    }
}
