package dev.lockstep.scenario;

import dev.lockstep.execution.OrderedExecutor;
import dev.lockstep.kernel.RunAhead;
import java.util.List;
import java.util.function.Consumer;

/** The additional threads of one run. They start when first needed. */
final class RunThreads implements RunAhead.Workers, AutoCloseable {
    private final int count;
    private final long minRoundEvents;
    private final Consumer<Runnable> supervisor;
    private final OrderedExecutor<Double> helpers;
    private final SpareCore spare = new SpareCore();
    private double cpuSeconds;

    /**
     * Creates the threads.
     *
     * @param count includes the calling thread
     * @param minRoundEvents a smaller round costs less than waking a thread
     * @param supervisor runs a task on an additional thread, and watches its callbacks
     */
    RunThreads(int count, long minRoundEvents, Consumer<Runnable> supervisor) {
        this.minRoundEvents = minRoundEvents;
        this.count = count;
        this.supervisor = supervisor;
        this.helpers = new OrderedExecutor<>("lockstep-run", Math.max(1, count - 1));
    }

    @Override
    public int countFor(long events) {
        return events < minRoundEvents ? 1 : count;
    }

    @Override
    public void run(List<Runnable> tasks) {
        for (Runnable task : tasks.subList(1, tasks.size())) {
            helpers.submit(() -> {
                StopWatch watch = StopWatch.start();
                supervisor.accept(task);
                return watch.cpuSeconds();
            });
        }
        tasks.get(0).run();
        while (helpers.pending() > 0) {
            cpuSeconds += helpers.takeUninterruptibly();
        }
    }

    /** Whether the rest of the process has lately left a core to these threads. */
    boolean hasSpareCore() {
        return spare.isFree(cpuSeconds);
    }

    /** The CPU time of the additional threads. */
    double cpuSeconds() {
        return cpuSeconds;
    }

    @Override
    public void close() {
        helpers.close();
    }
}
