package dev.lockstep.bench;

import dev.lockstep.metric.ResourceMetrics;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.real.ResourceValues;
import dev.lockstep.sweep.RunFigures;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import dev.lockstep.threshold.BoundedFigure;
import dev.lockstep.threshold.RunThreshold;
import dev.lockstep.threshold.Thresholds;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Grades the cases of a suite as their runs complete. A grade requires its own bounds and those of all lower grades. */
public final class BenchGrades implements SweepSink {

    /** The metric name for {@link ScalingGroup.Row#efficiency}. */
    static final String EFFICIENCY = "scalingEfficiency";

    private final BenchSuite suite;
    private final List<Scenario> scenarios = new ArrayList<>();
    private final Map<String, Spawning> spawning;
    private final Map<String, ScalingBase> bases = new HashMap<>();

    /** The thresholds of each case, best grade first. */
    private final List<List<Thresholds>> bounds = new ArrayList<>();

    private final boolean[] hasFailed;
    private final BitSet hasRun = new BitSet();
    private final BitSet leaks = new BitSet();
    private final BitSet disturbed = new BitSet();

    /**
     * Creates a grader that also evaluates the cost of starting clusters.
     *
     * @param spawning the startup costs by case name
     */
    public BenchGrades(BenchSuite suite, Map<String, Spawning> spawning) {
        this.suite = suite;
        this.spawning = Map.copyOf(spawning);
        hasFailed = new boolean[suite.cases().size()];
        for (BenchCase one : suite.cases()) {
            List<Thresholds> ofCase = new ArrayList<>();
            Scenario scenario = one.bind();
            for (Grade grade : Grade.BOUNDED) {
                ofCase.add(one.thresholds(grade, scenario));
            }
            bounds.add(ofCase);
            scenarios.add(scenario);
        }
    }

    @Override
    public void completed(SweepRun run) {
        int index = run.cell().index();
        hasRun.set(index);
        boolean mayGrow = Boolean.FALSE.equals(run.cell().scenario().checks().leaks());
        if (!mayGrow && ResourceMetrics.showsLeak(run.result().measures())) {
            leaks.set(index);
        }
        if (run.result()
                        .measures()
                        .getOrDefault(ResourceValues.INVALID_TIMINGS, 0)
                        .doubleValue()
                > 0) {
            disturbed.set(index);
        }
        hasFailed[index] |= !run.result().held();
        Map<String, Double> extraMetrics = extraMetrics(run);
        bounds.get(index)
                .forEach(one -> one.addSimulated(
                        run.cell().scenario(),
                        run.result(),
                        extraMetrics,
                        "seed " + run.result().seed()));
    }

    /** Returns the outcomes of a case's latest run under the bounds of the lowest grade, which decide whether it fails. */
    @Internal
    public List<RunThreshold> latestCritical(int index) {
        return bounds.get(index).get(Grade.BOUNDED.size() - 1).latest();
    }

    /**
     * Returns the metrics of a run that are not part of its result: heap usage, startup cost and scaling efficiency.
     */
    private Map<String, Double> extraMetrics(SweepRun run) {
        Map<String, Double> extraMetrics = new HashMap<>();
        if (run.heap() != null) {
            extraMetrics.putAll(run.heap().figures());
        }
        BenchCase one = suite.cases().get(run.cell().index());
        Spawning spawned = spawning.get(one.name());
        if (spawned != null) {
            extraMetrics.putAll(spawned.figures());
        }
        if (one.scaling() != null && run.result().held()) {
            int nodes = scenarios.get(run.cell().index()).nodes();
            double throughput = RunFigures.of(run.result())
                    .getOrDefault(RunFigures.OPERATIONS_PER_SECOND, 0)
                    .doubleValue();
            extraMetrics.putAll(bases.computeIfAbsent(one.scaling(), group -> new ScalingBase(nodes))
                    .figures(nodes, throughput));
        }
        return extraMetrics;
    }

    /** Returns whether a check failed in any run of the case at the given index. */
    public boolean hasFailedCheck(int index) {
        return hasFailed[index];
    }

    /** Returns whether a real run of the case at the given index had a certain memory leak. */
    @Internal
    public boolean leaks(int index) {
        return leaks.get(index);
    }

    /** Returns why the grade of the case at the given index is not established, if it is not. */
    @Internal
    public Optional<String> whyUndecided(int index) {
        if (disturbed.get(index) && bounds.get(index).stream().anyMatch(Thresholds::readTimings)) {
            return Optional.of("INVALID TIMINGS");
        }
        return bounds.get(index).stream()
                .flatMap(ofGrade -> ofGrade.undecided().stream())
                .findFirst()
                .map(threshold -> "UNDECIDED: threshold " + threshold);
    }

    /** Returns the bounded metrics of a case together with their bounds. Runs in which a check failed are excluded. */
    public List<GradedFigure> figures(int index) {
        Map<Grade, List<BoundedFigure>> byGrade = new EnumMap<>(Grade.class);
        for (Grade grade : Grade.BOUNDED) {
            byGrade.put(grade, bounds.get(index).get(grade.ordinal()).figures());
        }
        return GradedFigure.of(byGrade);
    }

    /**
     * Returns the grade of the case at the given index. A case with no runs or with a failed check is
     * {@link Grade#MISSED}.
     */
    public Grade grade(int index) {
        if (hasFailed[index] || !hasRun.get(index)) {
            return Grade.MISSED;
        }
        int grade = Grade.MISSED.ordinal();
        while (grade > 0 && bounds.get(index).get(grade - 1).crossed().isEmpty()) {
            grade--;
        }
        return Grade.values()[grade];
    }

    /** The smallest cluster of a scaling group, which is the reference for the others. */
    private static final class ScalingBase {

        private final int nodes;
        private double sum;
        private int runs;

        /** Creates the reference for a group whose first run had the given number of nodes. */
        ScalingBase(int nodes) {
            this.nodes = nodes;
        }

        /**
         * Returns the scaling efficiency of a run, based on the reference runs so far. The map is empty if the
         * reference had no throughput.
         */
        Map<String, Double> figures(int ofNodes, double throughput) {
            if (ofNodes == nodes) {
                sum += throughput;
                runs++;
                return throughput > 0 ? Map.of(EFFICIENCY, 1.0) : Map.of();
            }
            return sum == 0 ? Map.of() : Map.of(EFFICIENCY, throughput / (sum / runs) * nodes / ofNodes);
        }
    }
}
