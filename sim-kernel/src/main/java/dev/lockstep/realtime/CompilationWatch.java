package dev.lockstep.realtime;

import dev.lockstep.node.Internal;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Detects when JIT compilation has settled, meaning that the compilers have been mostly idle for a while. */
@Internal
public final class CompilationWatch {

    private static final long WINDOW_MILLIS = 1_500;
    /** Compilation has settled if it takes less than this fraction of the JVM's CPU time, and of one core. */
    public static final double SETTLED_FRACTION = 0.1;

    private final @Nullable LongSupplier compiledMillis;
    private final LongSupplier processMillis;
    private final Deque<Reading> readings = new ArrayDeque<>();

    private record Reading(long nowMillis, long compiledMillis, long processMillis) {}

    /** Starts to monitor the compilers of this JVM. */
    public CompilationWatch() {
        this(
                timeOfThisJvm(),
                () -> TimeUnit.NANOSECONDS.toMillis(
                        Objects.requireNonNullElseGet(ResourceMeter.processCpuNanos(), System::nanoTime)));
    }

    /** Monitors the cumulative time of the compilers, which is null if it is unavailable, and the CPU time of the JVM. */
    CompilationWatch(@Nullable LongSupplier compiledMillis, LongSupplier processMillis) {
        this.processMillis = processMillis;
        this.compiledMillis = compiledMillis;
    }

    /**
     * Takes a reading, and returns whether the compilers were mostly idle over the last 1.5 seconds. Call it
     * periodically; it returns false until the readings span that window.
     */
    public boolean isSettled(long nowNanos) {
        if (compiledMillis == null) {
            return true;
        }
        Reading now = new Reading(
                TimeUnit.NANOSECONDS.toMillis(nowNanos), compiledMillis.getAsLong(), processMillis.getAsLong());
        readings.add(now);
        Reading first = readings.element();
        if (now.nowMillis - first.nowMillis < WINDOW_MILLIS) {
            return false;
        }
        readings.remove();
        // a light load uses a fraction of a core, so a compiler that is mostly idle can still dominate it
        long baseMillis = Math.min(now.nowMillis - first.nowMillis, now.processMillis - first.processMillis);
        return now.compiledMillis - first.compiledMillis <= SETTLED_FRACTION * baseMillis;
    }

    /**
     * Prefers the operating system's accounting. The JVM counts a compilation only when it finishes, which may take
     * long if the cores are busy.
     */
    private static @Nullable LongSupplier timeOfThisJvm() {
        SystemMeter system = new SystemMeter();
        if (system.read().compilerDemandNanos() != null) {
            return () -> {
                Long demandNanos = system.read().compilerDemandNanos();
                return demandNanos == null ? 0 : TimeUnit.NANOSECONDS.toMillis(demandNanos);
            };
        }
        CompilationMXBean bean = ManagementFactory.getCompilationMXBean();
        return bean == null || !bean.isCompilationTimeMonitoringSupported() ? null : bean::getTotalCompilationTime;
    }
}
