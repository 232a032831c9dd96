package dev.lockstep.scenario.engine;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.execution.OrderedExecutor;
import dev.lockstep.kernel.RunAhead;
import dev.lockstep.scenario.StopWatch;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The worker threads of one run. They start when first needed. */
final class RunWorkers implements RunAhead.Workers, AutoCloseable {
    private final int count;
    private final long minRoundEvents;
    private final Consumer<Runnable> supervisor;
    private final OrderedExecutor<Double> executor;
    private final IdleCoreDetector idleCore = new IdleCoreDetector();
    private double cpuSeconds;

    /**
     * Creates the workers.
     *
     * @param count the number of threads, including the calling thread
     * @param minRoundEvents the size below which a round costs less than waking a thread
     * @param supervisor runs a task on a worker thread, and watches its callbacks
     */
    RunWorkers(int count, long minRoundEvents, Consumer<Runnable> supervisor) {
        this.minRoundEvents = minRoundEvents;
        this.count = count;
        this.supervisor = supervisor;
        this.executor = new OrderedExecutor<>("lockstep-run", Math.max(1, count - 1));
    }

    @Override
    public int countFor(long events) {
        return events < minRoundEvents ? 1 : count;
    }

    @Override
    public @Nullable Throwable run(int threads, List<Runnable> tasks) {
        Round round = new Round(tasks);
        for (int helper = 1; helper < Math.min(threads, tasks.size()); helper++) {
            executor.submit(() -> {
                StopWatch watch = StopWatch.start();
                supervisor.accept(() -> round.workFrom(round.next.getAndIncrement()));
                return watch.cpuSeconds();
            });
        }
        round.workFrom(0);
        while (executor.pending() > 0) {
            cpuSeconds += executor.takeUninterruptibly();
        }
        return round.failure.get();
    }

    @Override
    public Object currentThread() {
        return Thread.currentThread();
    }

    /** Returns whether the rest of the process has recently left a core idle. */
    boolean hasSpareCore() {
        return idleCore.isFree(cpuSeconds);
    }

    /** Returns the CPU time of the worker threads. */
    double cpuSeconds() {
        return cpuSeconds;
    }

    @Override
    public void close() {
        executor.close();
    }

    /** Tasks that threads claim one at a time. The first is reserved for the calling thread. */
    private static final class Round {
        final List<Runnable> tasks;
        final AtomicInteger next = new AtomicInteger(1);
        final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

        Round(List<Runnable> tasks) {
            this.tasks = tasks;
        }

        void workFrom(int first) {
            try {
                for (int task = first; task < tasks.size() && failure.get() == null; task = next.getAndIncrement()) {
                    tasks.get(task).run();
                }
            } catch (Throwable thrown) {
                failure.compareAndSet(null, thrown);
            }
        }
    }

    /**
     * Detects whether the process leaves a core idle for a run's observers. On a small machine the JIT compiler
     * occupies that core for the first seconds, and waiting for observers that have no core is slower than calling them
     * directly.
     */
    private static final class IdleCoreDetector {
        /** Process CPU time advances in steps of about 10 ms. */
        private static final double INTERVAL_SECONDS = 0.25;

        private static final double NEEDED_CORES = 0.6;

        private final StopWatch watch = StopWatch.start();
        private double sampledSeconds;
        private double othersSeconds = Double.NaN;
        private boolean isFree;

        /**
         * Returns whether a core was idle in the last interval. Must be called on the thread that created this object.
         *
         * @param workerSeconds the CPU time of the run's worker threads so far
         */
        boolean isFree(double workerSeconds) {
            double elapsedSeconds = watch.wallSeconds() - sampledSeconds;
            if (elapsedSeconds >= INTERVAL_SECONDS) {
                double others = processSeconds() - watch.cpuSeconds() - workerSeconds;
                double busyCores = 1 + (others - othersSeconds) / elapsedSeconds;
                isFree = Runtime.getRuntime().availableProcessors() - busyCores >= NEEDED_CORES;
                othersSeconds = others;
                sampledSeconds += elapsedSeconds;
            }
            return isFree;
        }

        private static double processSeconds() {
            return ProcessHandle.current()
                            .info()
                            .totalCpuDuration()
                            .orElse(Duration.ZERO)
                            .toNanos()
                    / NANOS_PER_SECOND;
        }
    }
}
