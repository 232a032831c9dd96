package dev.lockstep.growth;

import dev.lockstep.kernel.Simulation;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.scenario.progress.StopWatch;
import dev.lockstep.sweep.HeapSampler;
import java.time.Duration;
import java.util.stream.IntStream;

/** Measures one run, which must have the JVM to itself. */
final class UsageMeter implements ProgressListener {

    static final long SEED = 1;

    /** Thrown when a check fails and ends the run early. */
    static final class CheckFailedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        final boolean isErrorOfCheck;

        CheckFailedException(Violation violation) {
            super(violation.text());
            this.isErrorOfCheck = violation.isErrorOfCheck();
        }
    }

    private final Simulation simulation;
    private final long durationNanos;
    private final double budgetSeconds;
    private final StopWatch watch = StopWatch.start();
    private double progress;
    private double cpuSeconds;
    private double peakMebibytes;
    private boolean isOver;

    private UsageMeter(Simulation simulation, Duration duration, Duration budget) {
        this.durationNanos = duration.toNanos();
        this.simulation = simulation;
        this.budgetSeconds = budget.toNanos() / 1e9;
    }

    /** Runs the scenario until it ends or has used its budget of CPU time. */
    static Usage measure(Scenario scenario, Duration budget) {
        double before = HeapSampler.liveMebibytes();
        Run run = Runner.prepare(scenario, SEED);
        Simulation simulation = run.observedSimulation();
        UsageMeter meter = new UsageMeter(simulation, scenario.duration(), budget);
        RunResult result =
                run.execute(ProgressListener.both(ProgressListener.cancellingWhen(Thread::interrupted), meter));
        if (!result.held()) {
            throw new CheckFailedException(result.violations().get(0));
        }
        long busiestNanos = IntStream.range(0, scenario.nodes())
                .mapToLong(simulation::cpuNanos)
                .max()
                .orElse(0);
        return new Usage(
                scenario.nodes(),
                result.events(),
                simulation.traffic().bytes(),
                result.operations().invoked(),
                IntStream.range(0, simulation.nodeCount())
                        .mapToLong(simulation::longestInbox)
                        .sum(),
                busiestNanos / (double) Math.max(1, simulation.nowNanos()),
                meter.progress,
                meter.cpuSeconds,
                Math.max(0, meter.peakMebibytes - before),
                result.undecided());
    }

    /** Checks the budget between progress reports, which can be far apart in a slow run. */
    @Override
    public void poll() {
        if (!isOver && watch.cpuSeconds() > budgetSeconds) {
            reached(simulation.nowNanos(), durationNanos, simulation.events());
        }
    }

    @Override
    public void reached(long nowNanos, long endNanos, long events) {
        if (isOver) {
            return;
        }
        boolean wasFaulty = progress < GrowthPlan.FAULT_END;
        progress = nowNanos / (double) endNanos;
        cpuSeconds = watch.cpuSeconds();
        isOver = progress >= 1 || cpuSeconds > budgetSeconds;
        // a collection costs as much as a small run, so sample only where the heap is likely to peak
        if (isOver || (wasFaulty && progress >= GrowthPlan.FAULT_END)) {
            peakMebibytes = Math.max(peakMebibytes, HeapSampler.liveMebibytes());
        }
        if (isOver && progress < 1) {
            simulation.stop();
        }
    }
}
