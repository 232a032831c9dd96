package dev.lockstep.scenario.engine;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.scenario.progress.StopWatch;
import java.time.Duration;
import java.util.function.DoubleSupplier;

/**
 * Decides from interval to interval whether the observers of a single cluster get a second thread. Passing events to it costs
 * about a tenth more CPU time, which pays only if both threads really run at the same time.
 *
 * <p>The process must leave a core idle, which on a small machine the JIT compiler occupies for the first seconds. Other
 * processes and CPU quotas are not visible from here, so the second thread is tried. If the two threads then get little more
 * than one core together, the run stays on one for a pause that doubles with each such attempt.
 */
final class SpareCore {
    /** Process CPU time advances in steps of about 10 ms. */
    static final double INTERVAL_SECONDS = 0.1;

    /** The fraction of a core that the rest of the process must leave idle. */
    private static final double MIN_IDLE_CORES = 0.6;

    /** The cores that the two threads must get together. */
    private static final double MIN_USED_CORES = 1.1;

    /** Bounds the cost of the attempts on a busy machine to a few percent, and the delay once it becomes idle. */
    private static final double MAX_PAUSE_SECONDS = 3.2;

    /** The readings of the clocks. They depend on the machine's load, so tests replace them. */
    interface Clocks {
        double wallSeconds();

        /** Returns the CPU time of the run's own threads. */
        double runSeconds();

        /** Returns the CPU time of the whole process. */
        double processSeconds();

        int cores();
    }

    private final Clocks clocks;
    private double sampledSeconds = Double.NEGATIVE_INFINITY;
    private double runSeconds;
    private double processSeconds;
    private double pauseSeconds;
    private double pausedUntilSeconds;
    private boolean isUsed;

    SpareCore(Clocks clocks) {
        this.clocks = clocks;
    }

    /**
     * Returns a detector for the run on the calling thread.
     *
     * @param workerSeconds supplies the CPU time of the run's other threads so far
     */
    static SpareCore ofJvm(DoubleSupplier workerSeconds) {
        return new SpareCore(new JvmClocks(StopWatch.start(), workerSeconds));
    }

    /** Returns whether to use a second thread. The caller must follow the result until its next call. */
    boolean shouldUse() {
        double nowSeconds = clocks.wallSeconds();
        double elapsedSeconds = nowSeconds - sampledSeconds;
        if (elapsedSeconds < INTERVAL_SECONDS) {
            return isUsed;
        }
        double run = clocks.runSeconds();
        double process = clocks.processSeconds();
        double usedCores = (run - runSeconds) / elapsedSeconds;
        double otherCores = (process - processSeconds) / elapsedSeconds - usedCores;
        if (isUsed) {
            pauseSeconds = usedCores >= MIN_USED_CORES ? 0 : longerPause();
            pausedUntilSeconds = nowSeconds + pauseSeconds;
        }
        isUsed = Double.isFinite(elapsedSeconds)
                && nowSeconds >= pausedUntilSeconds
                && clocks.cores() - 1 - otherCores >= MIN_IDLE_CORES;
        sampledSeconds = nowSeconds;
        runSeconds = run;
        processSeconds = process;
        return isUsed;
    }

    private double longerPause() {
        return Math.clamp(2 * pauseSeconds, INTERVAL_SECONDS, MAX_PAUSE_SECONDS);
    }

    private record JvmClocks(StopWatch watch, DoubleSupplier workerSeconds) implements Clocks {
        @Override
        public double wallSeconds() {
            return watch.wallSeconds();
        }

        @Override
        public double runSeconds() {
            return watch.cpuSeconds() + workerSeconds.getAsDouble();
        }

        @Override
        public double processSeconds() {
            Duration total = ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
            return total.toNanos() / NANOS_PER_SECOND;
        }

        @Override
        public int cores() {
            return Runtime.getRuntime().availableProcessors();
        }
    }
}
