package dev.lockstep.experiment;

import dev.lockstep.data.DurationText;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.ConsoleProgress;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RealTimeLock;
import dev.lockstep.sweep.JitSettling;
import dev.lockstep.sweep.RealCell;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.threshold.Thresholds;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;

/** Measures the cells of an experiment on real threads, one run at a time. */
final class RealGridRunner {

    private final SweepPlan plan;
    private final List<RealCellRunner> cells;
    private final boolean warmsUp;

    /** Validates every cell. */
    RealGridRunner(SweepPlan plan, Setup setup, RealThreads options) {
        this.plan = plan;
        this.warmsUp = options.warmUp == null;
        this.cells = plan.cells().stream()
                .map(cell -> RealCellRunner.prepare(cell, plan.seeds(), setup, options))
                .toList();
    }

    /** Runs all cells, and evaluates the thresholds on them. */
    List<RealCell> run(Thresholds thresholds) {
        Duration warmUp =
                Duration.ofSeconds(warmsUp ? JitSettling.MAX_SECONDS : 0).multipliedBy(cells.size());
        Duration measured = cells.stream().map(RealCellRunner::duration).reduce(Duration.ZERO, Duration::plus);
        System.err.println("lockstep: " + plan.runs() + (plan.runs() == 1 ? " run" : " runs") + " of " + plan.name()
                + " on real threads will take " + DurationText.format(measured)
                + (warmUp.isZero() ? "" : ", plus up to " + DurationText.format(warmUp) + " of warm-up")
                + ", before the simulation");
        try {
            return RealTimeLock.exclusively(
                    () -> System.err.println(
                            "lockstep: " + plan.name() + " waits for other runs on real threads in this JVM"),
                    () -> measureAndSimulate(new RunLog(plan.cells()).evaluating(thresholds)));
        } catch (RuntimeException e) {
            // an interrupt can also surface as a closed channel
            requireUninterrupted();
            throw e;
        }
    }

    /** The simulations come last, so that the JIT compiler does not optimize the nodes for them. */
    private List<RealCell> measureAndSimulate(RunLog log) {
        ConsoleProgress progress = new ConsoleProgress(plan.name() + " on real threads");
        for (int i = 0; i < cells.size(); i++) {
            String position = "cell " + (i + 1) + " of " + cells.size() + ", ";
            cells.get(i).measure(log, name -> step(progress, position + name));
        }
        List<RealCell> results = cells.stream()
                .map(cell -> cell.simulate(step(progress, "simulating")))
                .toList();
        requireUninterrupted();
        return results;
    }

    private static ProgressListener step(ConsoleProgress progress, String name) {
        requireUninterrupted();
        progress.update(name);
        return ProgressListener.polling(progress::poll);
    }

    private static void requireUninterrupted() {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("the experiment on real threads was interrupted");
        }
    }
}
