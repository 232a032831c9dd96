package dev.lockstep.threads.management;

import com.sun.management.GarbageCollectorMXBean;
import com.sun.management.GcInfo;
import dev.lockstep.threads.jdk.ProcessCalls;
import dev.lockstep.threads.jdk.References;
import dev.lockstep.threads.scheduler.DirectBuffers;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryManagerMXBean;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The memory of a JVM with the G1 collector. Its use is constant and agrees with {@link Runtime}; only explicit collections happen. */
public final class MemoryBeans {
    private static final long MEBIBYTE = 1 << 20;
    private static final long UNDEFINED = -1;
    private static final String YOUNG = "G1 Young Generation";
    private static final String OLD = "G1 Old Generation";
    private static final MemoryUsage METASPACE = new MemoryUsage(0, 48 * MEBIBYTE, 64 * MEBIBYTE, UNDEFINED);
    private static final MemoryUsage CODE = new MemoryUsage(2 * MEBIBYTE, 16 * MEBIBYTE, 32 * MEBIBYTE, 240 * MEBIBYTE);

    private MemoryBeans() {}

    static MemoryUsage heap() {
        Runtime runtime = Runtime.getRuntime();
        long total = ProcessCalls.totalMemory(runtime);
        return new MemoryUsage(total, total - ProcessCalls.freeMemory(runtime), total, ProcessCalls.maxMemory(runtime));
    }

    static MemoryUsage nonHeap() {
        return new MemoryUsage(
                CODE.getInit(),
                METASPACE.getUsed() + CODE.getUsed(),
                METASPACE.getCommitted() + CODE.getCommitted(),
                UNDEFINED);
    }

    static List<PlatformBean> create() {
        MemoryUsage heap = heap();
        MemoryUsage eden = new MemoryUsage(heap.getInit() / 8, heap.getUsed() / 8, heap.getCommitted() / 8, UNDEFINED);
        MemoryUsage survivors = new MemoryUsage(0, heap.getUsed() / 128, heap.getCommitted() / 128, UNDEFINED);
        MemoryUsage old = new MemoryUsage(
                heap.getInit() - eden.getInit(),
                heap.getUsed() - eden.getUsed() - survivors.getUsed(),
                heap.getCommitted() - eden.getCommitted() - survivors.getCommitted(),
                heap.getMax());
        return List.of(
                new Memory(),
                new Pool("Metaspace", METASPACE, "Metaspace Manager"),
                new Pool("CodeCache", CODE, "CodeCacheManager"),
                new Pool("G1 Eden Space", eden, YOUNG, OLD),
                new Pool("G1 Old Gen", old, YOUNG, OLD),
                new Pool("G1 Survivor Space", survivors, YOUNG, OLD),
                new Manager("MemoryManager", "CodeCacheManager"),
                new Manager("MemoryManager", "Metaspace Manager"),
                new Collector(YOUNG, () -> 0),
                new Collector(OLD, References::collections),
                new Buffers("mapped", () -> 0, () -> 0),
                new Buffers("direct", DirectBuffers::allocations, DirectBuffers::allocatedBytes));
    }

    /** The totals. */
    public static final class Memory extends PlatformBean.Emitter implements MemoryMXBean {
        private boolean isVerbose;

        Memory() {
            super(ManagementFactory.MEMORY_MXBEAN_NAME);
        }

        @SuppressWarnings("deprecation")
        @Override
        public int getObjectPendingFinalizationCount() {
            return 0;
        }

        @Override
        public MemoryUsage getHeapMemoryUsage() {
            return heap();
        }

        @Override
        public MemoryUsage getNonHeapMemoryUsage() {
            return nonHeap();
        }

        @Override
        public boolean isVerbose() {
            return isVerbose;
        }

        @Override
        public void setVerbose(boolean isVerbose) {
            this.isVerbose = isVerbose;
        }

        @Override
        public void gc() {
            References.gc();
        }
    }

    /** One area of memory. */
    public static final class Pool extends PlatformBean implements MemoryPoolMXBean {
        private final String name;
        private final MemoryUsage usage;
        private final List<String> managers;
        private long thresholdBytes;
        private long collectionThresholdBytes;

        Pool(String name, MemoryUsage usage, String... managers) {
            super(ManagementFactory.MEMORY_POOL_MXBEAN_DOMAIN_TYPE + ",name=" + name);
            this.name = name;
            this.usage = usage;
            this.managers = List.of(managers);
        }

        @Override
        public String getName() {
            return name;
        }

        @Override
        public MemoryType getType() {
            return managers.contains(OLD) ? MemoryType.HEAP : MemoryType.NON_HEAP;
        }

        @Override
        public MemoryUsage getUsage() {
            return usage;
        }

        @Override
        public MemoryUsage getPeakUsage() {
            return usage;
        }

        @Override
        public void resetPeakUsage() {}

        @Override
        public boolean isValid() {
            return true;
        }

        @Override
        public String[] getMemoryManagerNames() {
            return managers.toArray(String[]::new);
        }

        @Override
        public boolean isUsageThresholdSupported() {
            return getType() == MemoryType.NON_HEAP || usage.getMax() != UNDEFINED;
        }

        @Override
        public long getUsageThreshold() {
            return supported(isUsageThresholdSupported(), thresholdBytes);
        }

        @Override
        public void setUsageThreshold(long bytes) {
            thresholdBytes = supported(isUsageThresholdSupported(), bytes);
        }

        @Override
        public boolean isUsageThresholdExceeded() {
            return getUsageThreshold() > 0 && usage.getUsed() >= thresholdBytes;
        }

        @Override
        public long getUsageThresholdCount() {
            return isUsageThresholdExceeded() ? 1 : 0;
        }

        @Override
        public boolean isCollectionUsageThresholdSupported() {
            return getType() == MemoryType.HEAP;
        }

        @Override
        public @Nullable MemoryUsage getCollectionUsage() {
            return isCollectionUsageThresholdSupported() ? usage : null;
        }

        @Override
        public long getCollectionUsageThreshold() {
            return supported(isCollectionUsageThresholdSupported(), collectionThresholdBytes);
        }

        @Override
        public void setCollectionUsageThreshold(long bytes) {
            collectionThresholdBytes = supported(isCollectionUsageThresholdSupported(), bytes);
        }

        @Override
        public boolean isCollectionUsageThresholdExceeded() {
            return getCollectionUsageThreshold() > 0 && usage.getUsed() >= collectionThresholdBytes;
        }

        @Override
        public long getCollectionUsageThresholdCount() {
            return isCollectionUsageThresholdExceeded() ? 1 : 0;
        }

        private long supported(boolean isSupported, long threshold) {
            if (!isSupported) {
                throw new UnsupportedOperationException("Usage threshold is not supported");
            }
            if (threshold < 0 || (usage.getMax() != UNDEFINED && threshold > usage.getMax())) {
                throw new IllegalArgumentException("Invalid threshold: " + threshold);
            }
            return threshold;
        }
    }

    /** The manager of some pools. */
    public static class Manager extends PlatformBean.Emitter implements MemoryManagerMXBean {
        private final String name;

        Manager(String type, String name) {
            super("java.lang:type=" + type + ",name=" + name);
            this.name = name;
        }

        @Override
        public String getName() {
            return name;
        }

        @Override
        public boolean isValid() {
            return true;
        }

        @Override
        public String[] getMemoryPoolNames() {
            return PlatformBeans.getPlatformMXBeans(MemoryPoolMXBean.class).stream()
                    .filter(pool -> List.of(pool.getMemoryManagerNames()).contains(name))
                    .map(MemoryPoolMXBean::getName)
                    .toArray(String[]::new);
        }
    }

    /** A collector whose collections take no time. */
    public static final class Collector extends Manager implements GarbageCollectorMXBean {
        private final LongSupplier collections;

        Collector(String name, LongSupplier collections) {
            super("GarbageCollector", name);
            this.collections = collections;
        }

        @Override
        public long getCollectionCount() {
            return collections.getAsLong();
        }

        @Override
        public long getCollectionTime() {
            return 0;
        }

        @Override
        public @Nullable GcInfo getLastGcInfo() {
            return null;
        }
    }

    /** The buffers of one kind outside the heap. */
    public static final class Buffers extends PlatformBean implements BufferPoolMXBean {
        private final String name;
        private final LongSupplier count;
        private final LongSupplier bytes;

        Buffers(String name, LongSupplier count, LongSupplier bytes) {
            super("java.nio:type=BufferPool,name=" + name);
            this.name = name;
            this.count = count;
            this.bytes = bytes;
        }

        @Override
        public String getName() {
            return name;
        }

        @Override
        public long getCount() {
            return count.getAsLong();
        }

        @Override
        public long getTotalCapacity() {
            return bytes.getAsLong();
        }

        @Override
        public long getMemoryUsed() {
            return bytes.getAsLong();
        }
    }
}
