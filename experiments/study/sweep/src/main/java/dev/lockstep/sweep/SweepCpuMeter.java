package dev.lockstep.sweep;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.node.Internal;
import java.time.Duration;
import java.util.function.DoubleSupplier;

/** Measures the CPU time of a sweep. The runs' own times omit their results, the statistics, JIT compilation and garbage collection. */
@Internal
public final class SweepCpuMeter {

    private final DoubleSupplier processSeconds;
    private final double startSeconds;
    private double storedSeconds;
    private double newSeconds;

    public SweepCpuMeter() {
        this(() -> ProcessHandle.current()
                        .info()
                        .totalCpuDuration()
                        .orElse(Duration.ZERO)
                        .toNanos()
                / NANOS_PER_SECOND);
    }

    SweepCpuMeter(DoubleSupplier processSeconds) {
        this.processSeconds = processSeconds;
        this.startSeconds = processSeconds.getAsDouble();
    }

    void addRun(double cpuSeconds, boolean isNew) {
        if (isNew) {
            newSeconds += cpuSeconds;
        } else {
            storedSeconds += cpuSeconds;
        }
    }

    public double totalSeconds() {
        // not the sum, because a remote worker may be a thread of this process
        return storedSeconds + Math.max(newSeconds, processSeconds.getAsDouble() - startSeconds);
    }
}
