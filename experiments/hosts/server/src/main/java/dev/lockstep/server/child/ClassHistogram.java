package dev.lockstep.server.child;

import dev.lockstep.realtime.HeapHistogram;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Measures the live heap of this JVM with the JDK's class histogram, which forces a full collection. */
final class ClassHistogram {
    /** The classes are sorted by size, and the rest is too small to explain a leak. */
    private static final int MAX_CLASSES = 200;

    private ClassHistogram() {}

    /** Returns the histogram, or empty if this JVM has none. */
    static Optional<Frame> take() {
        long startCpuNanos = cpuNanos();
        // the first call takes long, but does not pause the server
        var _ = ManagementFactory.getPlatformMBeanServer();
        long startNanos = System.nanoTime();
        Optional<String> text = HeapHistogram.text();
        long tookNanos = System.nanoTime() - startNanos;
        return text.flatMap(HeapHistogram::parse).map(histogram -> {
            List<String> classes = histogram.bytesByClass().entrySet().stream()
                    .limit(MAX_CLASSES)
                    .flatMap(row -> Stream.of(
                            HeapHistogram.sourceName(row.getKey()),
                            row.getValue().toString()))
                    .toList();
            return Frame.of(
                    Frame.Kind.HISTOGRAM,
                    tookNanos,
                    cpuNanos() - startCpuNanos,
                    Long.toString(histogram.totalBytes()),
                    classes);
        });
    }

    private static long cpuNanos() {
        return ((com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                .getProcessCpuTime();
    }
}
