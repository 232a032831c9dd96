package dev.lockstep.cost;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** The counters that the classes of a {@link StepCountingLoader} increment. They are public only for those classes. */
public final class Steps {

    private static final int MAX_METHODS = 1 << 16;

    /** The number of array elements that cost about as much to allocate as a method call. */
    private static final int ELEMENTS_PER_STEP = 8;

    private static final AtomicLong TOTAL = new AtomicLong();
    private static final List<String> METHODS = new ArrayList<>();

    /** Only explains a failure, so concurrent updates may be lost. */
    private static final long[] BY_METHOD = new long[MAX_METHODS];

    private Steps() {}

    /** Counts a method entry or a loop iteration. */
    public static void step(int method) {
        add(1, method);
    }

    /** Counts the allocation of an array. */
    public static void allocate(int length, int method) {
        add(length / ELEMENTS_PER_STEP, method);
    }

    /** Counts a call into the JDK that visits every element of a collection. */
    public static void scan(Object collection, int method) {
        add(collection instanceof Collection<?> elements ? elements.size() : 0, method);
    }

    private static void add(int steps, int method) {
        TOTAL.addAndGet(steps);
        BY_METHOD[method] += steps;
    }

    /** Returns the number that identifies a method in the calls above. */
    static synchronized int register(String method) {
        METHODS.add(method);
        return METHODS.size() - 1;
    }

    static synchronized String name(int method) {
        return METHODS.get(method);
    }

    /** Returns the steps of all threads so far. */
    static long total() {
        return TOTAL.get();
    }

    static synchronized long[] byMethod() {
        return Arrays.copyOf(BY_METHOD, METHODS.size());
    }
}
