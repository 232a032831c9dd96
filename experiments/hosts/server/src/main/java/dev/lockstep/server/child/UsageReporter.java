package dev.lockstep.server.child;

import com.sun.management.GarbageCollectionNotificationInfo;
import com.sun.management.ThreadMXBean;
import dev.lockstep.server.child.Frame.Kind;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.openmbean.CompositeData;

/** Reports what only the JVM itself knows: its heap, allocation, threads and garbage collections. */
final class UsageReporter implements Runnable {
    private static final long INTERVAL_NANOS = 100_000_000;

    private final Parent parent;
    private final AtomicBoolean isProbeRequested = new AtomicBoolean();

    /** The collections during probes, which are not the server's. */
    private final Set<Collected> ofProbes = new HashSet<>();

    private record Collected(String collector, long id) {}

    UsageReporter(Parent parent) {
        this.parent = parent;
    }

    /** Requests a report of the live heap. Called from any thread. */
    void requestProbe() {
        isProbeRequested.set(true);
    }

    @Override
    public void run() {
        ManagementFactory.getGarbageCollectorMXBeans()
                .forEach(collector -> ((NotificationEmitter) collector)
                        .addNotificationListener((notification, unused) -> collected(notification), null, null));
        Runtime runtime = Runtime.getRuntime();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long probeBytes = 0;
        while (true) {
            if (isProbeRequested.getAndSet(false)) {
                long before = threads.getCurrentThreadAllocatedBytes();
                probe();
                probeBytes += threads.getCurrentThreadAllocatedBytes() - before;
            }
            parent.write(Frame.of(
                    Kind.USAGE,
                    runtime.totalMemory() - runtime.freeMemory(),
                    threads.getThreadCount(),
                    threads.getTotalThreadAllocatedBytes() - probeBytes));
            LockSupport.parkNanos(INTERVAL_NANOS);
        }
    }

    /** Holds the lock throughout, because the notification of a collection can arrive before the probe ends. */
    private synchronized void probe() {
        Map<GarbageCollectorMXBean, Long> counts = new LinkedHashMap<>();
        ManagementFactory.getGarbageCollectorMXBeans()
                .forEach(collector -> counts.put(collector, collector.getCollectionCount()));
        ClassHistogram.take().ifPresent(parent::write);
        counts.forEach((collector, before) -> LongStream.rangeClosed(before + 1, collector.getCollectionCount())
                .forEach(id -> ofProbes.add(new Collected(collector.getName(), id))));
    }

    private synchronized boolean isOfProbe(GarbageCollectionNotificationInfo collection) {
        return ofProbes.remove(
                new Collected(collection.getGcName(), collection.getGcInfo().getId()));
    }

    private void collected(Notification notification) {
        var collection = GarbageCollectionNotificationInfo.from((CompositeData) notification.getUserData());
        if (isOfProbe(collection)) {
            return;
        }
        List<String> heap = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .map(MemoryPoolMXBean::getName)
                .toList();
        long afterBytes = collection.getGcInfo().getMemoryUsageAfterGc().entrySet().stream()
                .filter(pool -> heap.contains(pool.getKey()))
                .mapToLong(pool -> pool.getValue().getUsed())
                .sum();
        // ZGC and Shenandoah report their concurrent cycles and their pauses separately
        boolean isPause = !collection.getGcName().endsWith("Cycles");
        parent.write(Frame.of(Kind.COLLECTION, isPause ? collection.getGcInfo().getDuration() : -1, afterBytes));
    }
}
