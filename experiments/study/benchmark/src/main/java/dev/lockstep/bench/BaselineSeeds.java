package dev.lockstep.bench;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.progress.ConsoleProgress;
import dev.lockstep.statistics.StudentQuantiles;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.sweep.SweepRun;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.distribution.ChiSquaredDistribution;
import org.apache.commons.math3.stat.descriptive.StatisticalSummary;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;

/**
 * The seeds of a new baseline: as many as its gated metrics need, so that a change which only reshuffles the runs passes.
 *
 * @param execution has these seeds, and reuses the runs that were made to choose them
 * @param imprecise the gated metrics for which the budget was too small
 * @param areUnfitted whether seeds should have been chosen, but the cases are not all local simulations
 */
@Internal
public record BaselineSeeds(SweepExecution execution, List<String> imprecise, boolean areUnfitted) {
    public static final int MIN_SEEDS = 3;
    private static final int MAX_SEEDS = 100;
    private static final int MAX_RUNS = 1_000;

    /** About a minute of CPU time. Unlike a time limit, it gives the same seeds on every machine. */
    private static final long MAX_EVENTS = 100_000_000;

    /** The half-width that a difference may have, as a fraction of the tolerance. Noise then exceeds that in 1 of 150 comparisons at most. */
    private static final double PRECISION = 0.8;

    /** Returns the seeds of an execution as they are. */
    public static BaselineSeeds given(SweepExecution execution) {
        return new BaselineSeeds(execution, List.of(), false);
    }

    /**
     * Simulates more seeds until the gated metrics are precise enough for a tolerance, a run does not pass, or the budget is spent.
     *
     * @param cases has the seeds from 1 to {@link #MIN_SEEDS}, which remain if it has real cases
     * @throws CancellationException if the thread is interrupted
     */
    public static BaselineSeeds choose(SweepExecution cases, GateChoice gate, double tolerance, int workers) {
        if (!cases.isSimulatedLocally()) {
            return new BaselineSeeds(cases, List.of(), true);
        }
        try (ConsoleProgress progress =
                new ConsoleProgress("baseline " + cases.plan().title()).ticking()) {
            Pilot pilot = new Pilot(cases, gate, tolerance, workers, progress);
            int wanted = MIN_SEEDS;
            while (pilot.seeds < wanted) {
                pilot.runUpTo(wanted);
                // an estimate from few seeds is rough, so at most double them before the next one
                wanted = Math.min(Math.min(2 * pilot.seeds, pilot.affordable()), pilot.needed());
            }
            return new BaselineSeeds(pilot.execution(), pilot.imprecise(), false);
        }
    }

    /**
     * Returns the seeds with which two independent samples of a metric differ by less than an amount. It takes the upper 95 % limit of
     * the variance, because a few seeds can agree by chance.
     */
    static int needed(StatisticalSummary sample, double amount) {
        double freedom = sample.getN() - 1.0;
        double variance =
                sample.getVariance() * freedom / new ChiSquaredDistribution(freedom).inverseCumulativeProbability(0.05);
        return IntStream.rangeClosed(MIN_SEEDS, MAX_SEEDS)
                .filter(seeds ->
                        StudentQuantiles.of(seeds - 1, 0.975) * Math.sqrt(2 * variance / seeds) <= PRECISION * amount)
                .findFirst()
                .orElse(Integer.MAX_VALUE);
    }

    /** The runs so far. */
    private static final class Pilot {
        private final SweepExecution cases;
        private final GateChoice gate;
        private final double tolerance;
        private final int workers;
        private final ConsoleProgress progress;
        private final List<SweepRun> runs = new ArrayList<>();
        private final Map<String, Integer> neededByMetric = new TreeMap<>();
        private int seeds;

        Pilot(SweepExecution cases, GateChoice gate, double tolerance, int workers, ConsoleProgress progress) {
            this.cases = cases;
            this.gate = gate;
            this.tolerance = tolerance;
            this.workers = workers;
            this.progress = progress;
        }

        void runUpTo(int last) {
            long total = (long) last * cases.plan().cells().size();
            SweepResult result = cases.withSeeds(Seeds.range(seeds + 1, last), workers)
                    .run(run -> {
                        runs.add(run);
                        progress.reached(runs.size(), total, "");
                    });
            if (!result.isComplete()) {
                throw new CancellationException("interrupted");
            }
            seeds = last;
            neededByMetric.clear();
            if (runs.stream().allMatch(run -> run.result().held())) {
                BaselineRecorder recorder = new BaselineRecorder(withSeeds().plan());
                runs.forEach(recorder::completed);
                Iterator<Cell> cells = cases.plan().cells().iterator();
                gate.applyTo(recorder.gridBaseline(null)).cases().forEach(one -> estimate(one, cells.next()));
            }
        }

        /** More seeds do not help a metric that is absent or only a lower bound. */
        private void estimate(BaselineCase one, Cell cell) {
            MetricRegistry metrics = MetricRegistry.of(cell.scenario());
            for (String name : Objects.requireNonNullElse(one.gate(), metrics.headlines())) {
                SummaryStatistics sample = new SummaryStatistics();
                one.runs().stream()
                        .filter(run -> !run.lowerBounds().contains(name))
                        .flatMap(run -> Stream.ofNullable(run.figures().get(name)))
                        .forEach(sample::addValue);
                if (sample.getN() == seeds) {
                    Tolerance allowed = new Tolerance(
                            metrics.withReported(List.of(name)).require(name), tolerance, one.gate() != null, 0);
                    neededByMetric.merge(
                            name, BaselineSeeds.needed(sample, allowed.amount(sample.getMean())), Math::max);
                }
            }
        }

        int needed() {
            return neededByMetric.values().stream().max(Integer::compare).orElse(MIN_SEEDS);
        }

        int affordable() {
            long events = runs.stream().mapToLong(run -> run.result().events()).sum();
            int byRuns = Math.min(MAX_SEEDS, MAX_RUNS / cases.plan().cells().size());
            return (int) Math.min(byRuns, MAX_EVENTS * seeds / Math.max(1, events));
        }

        List<String> imprecise() {
            return List.copyOf(
                    Maps.filterValues(neededByMetric, needed -> needed > seeds).keySet());
        }

        private SweepExecution withSeeds() {
            return cases.withSeeds(Seeds.range(1, seeds), workers);
        }

        SweepExecution execution() {
            return withSeeds()
                    .reusing(Lists.transform(
                            runs,
                            run -> new SweepRun(
                                    run.cell().index() * seeds
                                            + (int) run.result().seed()
                                            - 1,
                                    run.cell(),
                                    run.result(),
                                    run.faults(),
                                    run.capsule(),
                                    run.worker())));
        }
    }
}
