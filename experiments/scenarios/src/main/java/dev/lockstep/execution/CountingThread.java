package dev.lockstep.execution;

import dev.lockstep.hosting.DelegatedCpu;
import dev.lockstep.node.Internal;

/**
 * A thread with its own hit counters, which instrumented code increments. All workers can then run the same classes, and a
 * method finds its counters faster than through a {@link ThreadLocal}.
 */
@Internal
public abstract class CountingThread extends Thread {

    /** The limit on the counters of one protocol; an index fits the operand of {@code sipush}. */
    public static final int MAX_COUNTERS = Short.MAX_VALUE;

    /** Takes the hits that belong to no run. It is never read. */
    private static final int[] DISCARDED = new int[MAX_COUNTERS];

    private int[] ofRun = DISCARDED;
    private int[] current = DISCARDED;
    private int suspensions;

    CountingThread(Runnable task, String name) {
        super(task, name);
    }

    /** Counts the hits of the current thread, which must be a worker, in this array. */
    public static void start(int[] counters) {
        CountingThread thread = (CountingThread) currentThread();
        thread.ofRun = counters;
        thread.current = counters;
        thread.suspensions = 0;
    }

    /** Discards the hits of the current thread from now on. */
    public static void finish() {
        start(DISCARDED);
    }

    /** Called on entry to an instrumented method. */
    public static int[] counters() {
        return currentThread() instanceof CountingThread thread ? thread.current : principalsCounters();
    }

    private static int[] principalsCounters() {
        return worker() instanceof CountingThread thread ? thread.current : DISCARDED;
    }

    /** The current thread, or the one whose simulated threads it carries. */
    private static Thread worker() {
        return currentThread() instanceof DelegatedCpu.Delegate carrier ? carrier.principal() : currentThread();
    }

    /** Called on entry to code that belongs to no particular run, such as a static initializer. */
    public static void suspendCounting() {
        if (worker() instanceof CountingThread thread) {
            thread.suspensions++;
            thread.current = DISCARDED;
        }
    }

    /** Called when such code returns. */
    public static void resumeCounting() {
        if (worker() instanceof CountingThread thread && --thread.suspensions == 0) {
            thread.current = thread.ofRun;
        }
    }

    /**
     * Called before a switch.
     *
     * @param cases three characters per case (the high and low half of its key, and its counter), then the default's counter
     */
    public static void countCase(int key, String cases, int[] counters) {
        int last = cases.length() - 1;
        int i = 0;
        while (i < last && (cases.charAt(i) << Character.SIZE | cases.charAt(i + 1)) != key) {
            i += 3;
        }
        counters[cases.charAt(Math.min(i + 2, last))]++;
    }
}
