package dev.lockstep.execution;

import dev.lockstep.node.Internal;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The rule by which {@link HeapWatch} keeps garbage from filling the heap. The parallel collector expands the old generation to its
 * maximum before it collects it, so a simulated hour would keep a gigabyte of garbage resident.
 *
 * <p>A full collection is forced once the used heap exceeds its initial size plus twice what the last one left. With 300 MB at the
 * start and 100 MB alive, that is at 500 MB. The cost of collecting thus stays proportional to the garbage.
 */
@Internal
public final class GarbageLimit {

    /** A collection stops the whole JVM, so this state is static. It affects no result of a simulation. */
    private static final AtomicInteger SUSPENSIONS = new AtomicInteger();

    private final long initialBytes;
    private final LongSupplier usedBytes;
    private final Runnable collect;
    private long liveBytes;

    GarbageLimit(long initialBytes, LongSupplier usedBytes, Runnable collect) {
        this.initialBytes = initialBytes;
        this.usedBytes = usedBytes;
        this.collect = collect;
    }

    /** Executes work in real time, which would report the pause of a forced collection as its own latency. */
    public static <T> T suspendedDuring(Supplier<T> work) {
        addSuspensions(1);
        try {
            return work.get();
        } finally {
            addSuspensions(-1);
        }
    }

    /** Waits for a collection that is in progress. */
    private static synchronized void addSuspensions(int count) {
        SUSPENSIONS.addAndGet(count);
    }

    void enforce() {
        synchronized (GarbageLimit.class) {
            if (SUSPENSIONS.get() == 0 && usedBytes.getAsLong() > initialBytes + 2 * liveBytes) {
                collect.run();
                liveBytes = usedBytes.getAsLong();
            }
        }
    }
}
