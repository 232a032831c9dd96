package dev.lockstep.saturation;

import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.CellResult;
import dev.lockstep.sweep.Sweep;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.sweep.SweepRun;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.BiConsumer;
import java.util.stream.DoubleStream;

/** Measures a system with all seeds at offered loads from 25% to 150% of its saturation rate. */
final class LoadCurve {

    private static final double[] LOAD_FRACTIONS = {0.25, 0.5, 0.75, 0.9, 1, 1.1, 1.5};

    /** The maximum number of load levels. */
    static final int POINTS = LOAD_FRACTIONS.length;

    private final SaturationPlan plan;
    private final int workers;
    private final BiConsumer<SweepRun, Boolean> sink;

    /**
     * Creates a curve that has not been measured yet.
     *
     * @param sink receives each run, and whether it met the bounds
     */
    LoadCurve(SaturationPlan plan, int workers, BiConsumer<SweepRun, Boolean> sink) {
        this.plan = plan;
        this.workers = workers;
        this.sink = sink;
    }

    /** Measures the curve around the rate of a lattice step. */
    List<LoadPoint> around(int step) {
        RateLattice lattice = plan.lattice();
        // On a coarse lattice, several fractions may map to the same step.
        double[] rates = DoubleStream.of(LOAD_FRACTIONS)
                .map(fraction -> lattice.rate(lattice.near(step, fraction)))
                .distinct()
                .toArray();
        String[] texts = DoubleStream.of(rates)
                .mapToObj(rate -> BigDecimal.valueOf(rate).toPlainString())
                .toArray(String[]::new);
        long[] passing = new long[rates.length];
        SweepResult result = Sweep.of(ScenarioTree.of(plan.scenario()))
                .axis(Probe.RATE, texts)
                .seeds(plan.seeds())
                .parallel(workers)
                .run(run -> {
                    boolean passes = Probe.violated(plan, run).isEmpty();
                    sink.accept(run, passes);
                    int point = run.cell().index();
                    if (run.capsule() != null) {
                        throw new SaturationFailedException(rates[point], run.capsule());
                    }
                    passing[point] += passes ? 1 : 0;
                });
        if (!result.isComplete()) {
            throw new CancellationException("interrupted while measuring the load curve");
        }
        List<LoadPoint> points = new ArrayList<>();
        for (int point = 0; point < rates.length; point++) {
            CellResult cell = result.cells().get(point);
            points.add(new LoadPoint(rates[point], cell.runs(), passing[point], cell.measures()));
        }
        return points;
    }
}
