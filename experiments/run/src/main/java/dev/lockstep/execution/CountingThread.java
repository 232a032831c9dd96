package dev.lockstep.execution;

import dev.lockstep.hosting.DelegatedCpu;
import dev.lockstep.node.Internal;

/**
 * A thread with its own coverage counters, which instrumented code increments. This lets all workers share the same
 * classes, and is faster than a {@link ThreadLocal} lookup.
 */
@Internal
public abstract class CountingThread extends Thread {

    /** The maximum number of counters per protocol, so that an index fits in the operand of {@code sipush}. */
    public static final int MAX_COUNTERS = Short.MAX_VALUE;

    /** A sink for hits outside any run. It is never read. */
    private static final int[] DISCARDED = new int[MAX_COUNTERS];

    private int[] ofRun = DISCARDED;
    private int[] current = DISCARDED;
    private int suspensions;

    CountingThread(Runnable task, String name) {
        super(task, name);
    }

    /** Starts counting the hits of the current thread, which must be a worker, in {@code counters}. */
    public static void start(int[] counters) {
        CountingThread thread = (CountingThread) currentThread();
        thread.ofRun = counters;
        thread.current = counters;
        thread.suspensions = 0;
    }

    /** Stops counting the hits of the current thread. */
    public static void finish() {
        start(DISCARDED);
    }

    /** Returns the counters to increment. Called on entry to an instrumented method. */
    public static int[] counters() {
        return currentThread() instanceof CountingThread thread ? thread.current : principalsCounters();
    }

    private static int[] principalsCounters() {
        return worker() instanceof CountingThread thread ? thread.current : DISCARDED;
    }

    /** Returns the current thread or, on a carrier of simulated threads, the worker that it runs for. */
    private static Thread worker() {
        return currentThread() instanceof DelegatedCpu.Delegate carrier ? carrier.principal() : currentThread();
    }

    /** Suspends counting. Called on entry to code that belongs to no particular run, such as a static initializer. */
    public static void suspendCounting() {
        if (worker() instanceof CountingThread thread) {
            thread.suspensions++;
            thread.current = DISCARDED;
        }
    }

    /** Reverses one call of {@link #suspendCounting}. */
    public static void resumeCounting() {
        if (worker() instanceof CountingThread thread && --thread.suspensions == 0) {
            thread.current = thread.ofRun;
        }
    }

    /**
     * Counts the case that a switch is about to take.
     *
     * @param cases three characters per case (the high and low half of its key, and its counter), followed by the
     *     default's counter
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
