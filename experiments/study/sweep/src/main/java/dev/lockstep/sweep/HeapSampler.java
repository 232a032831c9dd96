package dev.lockstep.sweep;

import static dev.lockstep.realtime.HeapUse.countsPages;
import static dev.lockstep.realtime.HeapUse.live;

import dev.lockstep.node.Internal;
import dev.lockstep.scenario.ProgressListener;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleSupplier;

/** Samples the live heap at each percent of a run that has the JVM to itself. */
@Internal
public final class HeapSampler implements ProgressListener {

    private static final double MEBIBYTE = 1 << 20;

    private final DoubleSupplier usedMebibytes;
    private final List<Double> samples = new ArrayList<>();

    /** Creates a sampler for the heap of this JVM. */
    HeapSampler() {
        this(HeapSampler::liveMebibytes);
    }

    /** Creates a sampler that reads heap usage from the given source. */
    HeapSampler(DoubleSupplier usedMebibytes) {
        this.usedMebibytes = usedMebibytes;
    }

    @Override
    public void reached(long nowNanos, long endNanos, long events) {
        long next = samples.size() + 1L;
        if (next <= HeapUse.SAMPLES && nowNanos / (double) endNanos >= next / (double) HeapUse.SAMPLES) {
            samples.add(usedMebibytes.getAsDouble());
        }
    }

    /** Returns the samples taken so far. */
    HeapUse use() {
        return new HeapUse(samples);
    }

    /** Forces a garbage collection and returns the size of the surviving heap. */
    public static double liveMebibytes() {
        if (countsPages()) {
            return live() / MEBIBYTE;
        }
        // The call blocks until the collection has finished.
        ManagementFactory.getMemoryMXBean().gc();
        long bytes = 0;
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            // Current usage would include allocation buffers acquired since the collection, which can be megabytes.
            MemoryUsage usage = pool.getType() == MemoryType.HEAP ? pool.getCollectionUsage() : null;
            bytes += usage == null ? 0 : usage.getUsed();
        }
        return bytes / MEBIBYTE;
    }
}
