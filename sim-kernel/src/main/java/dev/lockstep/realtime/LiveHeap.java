package dev.lockstep.realtime;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.Map;

/**
 * Measures the size of all reachable objects. The heap in use after a collection depends on the collector, since it may
 * include garbage in the old generation, or whole pages. The total of a class histogram does not, and is available even
 * with {@code -XX:+DisableExplicitGC}.
 */
record LiveHeap(long bytes, Map<String, Long> bytesByClass) {

    /** The serial collector leaves dead objects in place, except in every fourth full collection. The histogram adds one. */
    private static final int SERIAL_COLLECTIONS = 3;

    /** Forces full collections. There are no sizes by class if the JVM has no histogram. */
    static LiveHeap measure() {
        long usedBytes = HeapUse.collected();
        for (int i = 1; i < SERIAL_COLLECTIONS && isSet("UseSerialGC"); i++) {
            usedBytes = HeapUse.collected();
        }
        return HeapHistogram.take()
                .map(histogram -> new LiveHeap(histogram.totalBytes(), histogram.bytesByClass()))
                .orElse(new LiveHeap(usedBytes, Map.of()));
    }

    /** Returns whether the JVM has this boolean option and it is enabled. */
    static boolean isSet(String option) {
        try {
            HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            return jvm != null && Boolean.parseBoolean(jvm.getVMOption(option).getValue());
        } catch (IllegalArgumentException unknown) {
            return false;
        }
    }
}
