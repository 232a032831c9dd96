package dev.lockstep.experiment;

import com.google.common.collect.Lists;
import dev.lockstep.metric.HeapProbing;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.NodeLabel;
import dev.lockstep.metric.Split;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Outcome;
import dev.lockstep.runner.JavaEntryPoint;
import dev.lockstep.runner.RealTask;
import dev.lockstep.runner.StudyRunner;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.Conclusion;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.real.ResourceValues;
import dev.lockstep.study.real.RealOutcome;
import dev.lockstep.study.real.ReplicaResources;
import dev.lockstep.sweep.ArmGrid;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.RealCell;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.threshold.Thresholds;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The result of an {@link Experiment} on real threads: the measurements of each cell, next to its simulation. {@link #assertPassed}
 * also fails if other processes interfered with a run.
 */
public final class RealThreadsResult extends StudyResult<RealThreadsResult> {

    private static final CellFilter<RealCell> FILTER = new CellFilter<>(RealCell::cell);

    private final Grid grid;
    private final List<RealCell> cells;
    private final MetricRegistry registry;
    private final Outcome outcome;

    RealThreadsResult(Setup setup, List<RealCell> cells, MetricRegistry registry, Outcome outcome) {
        this.grid = setup.grid;
        this.cells = cells;
        this.registry = registry;
        this.outcome = outcome;
    }

    static RealThreadsResult run(Setup setup, RealThreads options) {
        setup.requireApplied(Verb.REAL, "runOnThreads");
        SweepPlan plan = setup.grid
                .prepare(setup.seedsOrFirst(1), 1)
                .measuring(setup.selection())
                .plan();
        MetricRegistry registry = RealTask.registry(plan);
        setup.requireComputed(plan, registry);
        RealTask task = new RealTask(plan, setup.metrics(), setup.thresholds, options.settings(), setup.directory);
        Outcome outcome = StudyRunner.run(task, new JavaEntryPoint("real threads"));
        task.throwAnyError();
        if (outcome.status() != Conclusion.PASSED) {
            // real runs have no capsule to which their verdict could refer
            outcome.summary().reasons().forEach(System.err::println);
        }
        return new RealThreadsResult(setup, task.cells(), registry, outcome);
    }

    /** Selects the cells in which a parameter has this value. */
    public Selection where(String parameter, Object value) {
        return new Selection(cells).where(parameter, value);
    }

    /** Selects the cells of an arm. */
    public Selection arm(String name) {
        return new Selection(cells).arm(name);
    }

    /** Returns every cell, in grid order. */
    public List<Selection> cells() {
        return new Selection(cells).cells();
    }

    /** Returns {@link Selection#estimate} for an experiment that has only one cell. */
    public Estimate estimate(Metric metric) {
        return new Selection(cells).estimate(metric);
    }

    /** Returns {@link Selection#simulated} for an experiment that has only one cell. */
    public Estimate simulated(Metric metric) {
        return new Selection(cells).simulated(metric);
    }

    /**
     * Returns a row for each cell, seed and second of the real runs.
     *
     * @throws IllegalArgumentException unless the metrics are resources that are sampled every second, such as {@code Metrics.USED_HEAP}
     */
    public DataTable timeline(Metric first, Metric... others) {
        return table(outcome.timeline(Lists.transform(Lists.asList(first, others), Metric::name)));
    }

    /**
     * Returns the CPU time, allocation and heap per replica, with a row for each cell, value of a label and seed. The costs are per
     * operation, or per second if none succeeded.
     */
    public DataTable by(NodeLabel label) {
        return resources(Split.NONE.by(label));
    }

    /** Like {@link #by(NodeLabel)}: {@code by("speed", at -> at.node() < 2 ? "fast" : "slow")}. */
    public DataTable by(String name, Function<NodeLabel.Subject, String> label) {
        return by(NodeLabel.of(name, label));
    }

    /** Like {@link #by(NodeLabel)}, for each role. A replica that changes its role counts under each for its time. */
    public DataTable byRole() {
        return by(NodeLabel.ROLE);
    }

    /** Like {@link #by(NodeLabel)}, for each region. */
    public DataTable byRegion() {
        return by(NodeLabel.REGION);
    }

    /** Like {@link #by(NodeLabel)}, for each replica. */
    public DataTable byNode() {
        return resources(Split.NONE.byNode());
    }

    private DataTable resources(Split split) {
        return table(ReplicaResources.of(ReplicaResources.runsOf(cells), split));
    }

    /** Returns the verdict of all checks, on real threads and in virtual time. It ignores thresholds and interference. */
    public CheckStatus status() {
        return outcome.log().checks().status();
    }

    /** Returns whether no run has {@linkplain RealResult#whyInvalid invalid timings}. */
    public boolean isValid() {
        return cells.stream().noneMatch(RealCell::isInvalid);
    }

    @Override
    Outcome outcome() {
        return outcome;
    }

    @Override
    int mainSections() {
        return 1;
    }

    /**
     * One or more cells. Reading throws an {@link IllegalStateException} if several are selected, and reading an estimate an
     * {@link AssertionError} if a check failed in the cell.
     */
    public final class Selection {

        private final List<RealCell> selected;

        private Selection(List<RealCell> selected) {
            this.selected = selected;
        }

        /**
         * Selects the cells in which a parameter has this value, given as in {@link Experiment#vary}.
         *
         * @throws IllegalArgumentException if no cell matches
         */
        public Selection where(String parameter, Object value) {
            return new Selection(FILTER.where(selected, grid, parameter, value));
        }

        /** Selects the cells of an arm. */
        public Selection arm(String name) {
            return where(ArmGrid.ARM, name);
        }

        /** Returns one selection per selected cell, in grid order. */
        public List<Selection> cells() {
            return selected.stream().map(cell -> new Selection(List.of(cell))).toList();
        }

        /** Returns the scenario of the cell. */
        public Scenario scenario() {
            return single().cell().scenario();
        }

        /** Returns the real run of each seed, including those that failed or are invalid. */
        public List<RealResult> runs() {
            return single().runs().stream().map(Comparison::real).toList();
        }

        /**
         * Returns the mean on real threads. With several seeds, it has a 95% confidence interval.
         *
         * @throws AssertionError if other processes interfered with a run, unless the metric is an amount of memory or threads
         * @throws NoSuchElementException unless every run has a value
         */
        public Estimate estimate(Metric metric) {
            RealCell cell = passed();
            if (cell.isInvalid() && ResourceValues.dependsOnSpeed(metric.name())) {
                throw unsound(cell);
            } else if (cell.isDistorted(metric)) {
                throw new NoSuchElementException(
                        metric + " must be passed to measure(): otherwise, " + HeapProbing.DISTORTED);
            }
            return complete(cell.real(registry.require(metric.name())), metric, "real");
        }

        /**
         * Returns the mean in virtual time. For the measured CPU time per operation, it is that of the cost model.
         *
         * @throws NoSuchElementException unless every run has a value. The other JVM resources are not simulated
         */
        public Estimate simulated(Metric metric) {
            return complete(passed().simulated(registry.require(metric.name())), metric, "simulated");
        }

        /** Returns the parameters of the selected cells. */
        @Override
        public String toString() {
            return selected.stream().map(RealCell::name).collect(Collectors.joining(", "));
        }

        private Estimate complete(Optional<Estimate> estimate, Metric metric, String kind) {
            int runs = single().runs().size();
            return estimate.filter(mean -> mean.runs() == runs)
                    .orElseThrow(() -> new NoSuchElementException(metric + " was measured in "
                            + estimate.map(Estimate::runs).orElse(0L) + " of " + runs + " " + kind + " runs of "
                            + this));
        }

        private RealCell single() {
            return FILTER.single(selected);
        }

        private RealCell passed() {
            RealCell cell = single();
            if (cell.hasFailed()) {
                throw unsound(cell);
            }
            return cell;
        }

        private AssertionError unsound(RealCell cell) {
            return new AssertionError(cell.name() + " has no valid metrics: "
                    + String.join("\n", RealOutcome.of(cell, Thresholds.none()).findings()));
        }
    }
}
