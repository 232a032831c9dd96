package dev.lockstep.experiment;

import dev.lockstep.data.DurationText;
import dev.lockstep.report.SweepLines;
import dev.lockstep.scenario.ConsoleProgress;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RealTimeLock;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.RealCell;
import dev.lockstep.sweep.SweepPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.Function;

/** Measures the cells of an experiment on real threads, one run at a time. */
final class RealGridRunner {

    private final SweepPlan plan;
    private final List<RealCellRunner> cells;

    /** Validates every cell. */
    RealGridRunner(SweepPlan plan, Setup setup, RealThreads options) {
        this.plan = plan;
        this.cells = plan.cells().stream()
                .map(cell -> RealCellRunner.prepare(cell, plan.seeds(), setup, options))
                .toList();
    }

    /** Returns the title, followed by the notes on the scenarios. */
    List<String> heading() {
        List<String> lines =
                new ArrayList<>(List.of("seeds " + plan.seeds() + "   scenario " + plan.name() + "   real threads"));
        lines.addAll(SweepLines.notes(plan.cells().stream().map(Cell::scenario).toList()));
        cells.stream().flatMap(cell -> cell.notes().stream()).distinct().forEach(lines::add);
        return lines;
    }

    List<RealCell> run() {
        Duration warmUp = total(RealCellRunner::longestWarmUp);
        System.err.println("lockstep: " + plan.runs() + (plan.runs() == 1 ? " run" : " runs") + " of " + plan.name()
                + " on real threads will take " + DurationText.format(total(RealCellRunner::duration))
                + (warmUp.isZero() ? "" : ", plus up to " + DurationText.format(warmUp) + " of warm-up")
                + ", before the simulation");
        try {
            return RealTimeLock.exclusively(
                    () -> System.err.println(
                            "lockstep: " + plan.name() + " waits for other runs on real threads in this JVM"),
                    this::measureAndSimulate);
        } catch (RuntimeException e) {
            // an interrupt can also surface as a closed channel
            requireUninterrupted();
            throw e;
        }
    }

    /** The simulations come last, so that the JIT compiler does not optimize the nodes for them. */
    private List<RealCell> measureAndSimulate() {
        ConsoleProgress progress = new ConsoleProgress(plan.name() + " on real threads");
        for (int i = 0; i < cells.size(); i++) {
            String position = "cell " + (i + 1) + " of " + cells.size() + ", ";
            cells.get(i).measure(name -> step(progress, position + name));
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

    private Duration total(Function<RealCellRunner, Duration> part) {
        return cells.stream().map(part).reduce(Duration.ZERO, Duration::plus);
    }
}
