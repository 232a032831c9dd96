package dev.lockstep.experiment;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Outcome;
import dev.lockstep.runner.CapacityTask;
import dev.lockstep.runner.JavaEntryPoint;
import dev.lockstep.saturation.CellCapacity;
import dev.lockstep.saturation.LoadPoint;
import dev.lockstep.saturation.Saturation;
import dev.lockstep.saturation.SaturationPlan;
import dev.lockstep.saturation.SeedSaturation;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.study.capacity.CapacityReport;
import dev.lockstep.sweep.ArmGrid;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.threshold.Thresholds;
import dev.lockstep.workload.OpenLoop;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The result of {@link Experiment#capacity()}: the highest offered load that meets the thresholds, in each cell and arm.
 *
 * <p>{@link #assertPassed} throws if a check failed, if one is undecided at a load that met the thresholds, or if no load meets the thresholds with some seed. A search that
 * reached its upper limit passes, but has no {@link #estimate}.
 */
public final class CapacityResult extends StudyResult<CapacityResult> {

    private static final CellFilter<CellCapacity> FILTER = new CellFilter<>(CellCapacity::cell);

    private final Grid grid;
    private final SweepPlan plan;
    private final CapacityTask task;
    private final Outcome outcome;
    private final Selection all;

    private CapacityResult(Grid grid, SweepPlan plan, CapacityTask task, Outcome outcome) {
        this.grid = grid;
        this.plan = plan;
        this.task = task;
        this.outcome = outcome;
        this.all = new Selection(task.cells());
    }

    static CapacityResult search(Setup setup, double precision, double maxRate) {
        setup.requireApplied(Verb.CAPACITY, "capacity");
        SweepPlan plan = setup.prepare(Objects.requireNonNullElse(setup.seeds, SaturationPlan.DEFAULT_SEEDS))
                .plan();
        List<String> bounds = SaturationPlan.withSuccess(setup.thresholds);
        Function<Scenario, SaturationPlan> planner = scenario -> {
            requireSearchable(scenario, bounds);
            SaturationPlan search = new SaturationPlan(scenario, plan.seeds(), bounds, precision, maxRate);
            search.missingDeliveryBound().ifPresent(bound -> {
                throw new InvalidInputException(
                        SaturationPlan.NEEDS_DELIVERY_BOUND + "; add threshold(\"" + bound + "\")");
            });
            return search;
        };
        CapacityTask task = new CapacityTask(plan, setup.selection(), planner, setup.workers(), !setup.isBestFitOnly);
        return new CapacityResult(setup.grid, plan, task, Searches.run(task, setup, new JavaEntryPoint("capacity")));
    }

    /** The plan rejects these mistakes too, but in terms of the command line. */
    private static void requireSearchable(Scenario scenario, List<String> bounds) {
        Thresholds.parse("threshold", bounds, MetricRegistry.of(scenario));
        if (!(scenario.workload() instanceof OpenLoop)) {
            throw new InvalidInputException(
                    "workload must be an open loop, such as Workloads.openLoop(100): the search varies its rate");
        }
    }

    /** Selects the cells in which a parameter has this value. */
    public Selection where(String parameter, Object value) {
        return all.where(parameter, value);
    }

    /** Selects the cells of an arm. */
    public Selection arm(String name) {
        return all.arm(name);
    }

    /** Returns every cell, in grid order. */
    public List<Selection> cells() {
        return all.cells();
    }

    /** Returns {@link Selection#estimate} for an experiment that has only one cell. */
    public Estimate estimate() {
        return all.estimate();
    }

    /** Returns {@link Selection#atLeast} for an experiment that has only one cell. */
    public OptionalDouble atLeast() {
        return all.atLeast();
    }

    /** Returns {@link Selection#below} for an experiment that has only one cell. */
    public OptionalDouble below() {
        return all.below();
    }

    /** Returns {@link Selection#seeds} for an experiment that has only one cell. */
    public List<SeedSaturation> seeds() {
        return all.seeds();
    }

    /** Returns {@link Selection#estimatesByFit} for an experiment that has only one cell. */
    public Map<String, Estimate> estimatesByFit() {
        return all.estimatesByFit();
    }

    /** Returns {@link Selection#curve} for an experiment that has only one cell. */
    public NavigableMap<Double, Estimate> curve(Metric metric) {
        return all.curve(metric);
    }

    @Override
    Outcome outcome() {
        return outcome;
    }

    /**
     * One or more cells. Reading a value throws an {@link IllegalStateException} if several are selected, and an
     * {@link AssertionError} if a check failed in the cell. Loads are in operations per second.
     */
    public final class Selection {

        private final List<CellCapacity> selected;

        private Selection(List<CellCapacity> selected) {
            this.selected = selected;
        }

        /** Like {@link CellSelection#where}. */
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

        /** Returns the scenario of the cell, with the load at which the search started. */
        public Scenario scenario() {
            return FILTER.single(selected).cell().scenario();
        }

        /**
         * Returns the mean of the seeds' passing loads. Its interval covers only the seeds, not the precision of the search: the capacity
         * is between {@link #atLeast} and {@link #below}.
         *
         * @throws NoSuchElementException if, with some seed, the search reached its upper limit or no load meets the thresholds
         */
        public Estimate estimate() {
            return findEstimate().orElseThrow(this::notFound);
        }

        /**
         * Returns the capacity under each of the equally good fits of the scenario's costs, by label, beginning with {@code best}.
         * That is the only entry without fitted costs, or if no other fit was run.
         *
         * @throws NoSuchElementException if a fit has no value, as when a check failed with it
         */
        public Map<String, Estimate> estimatesByFit() {
            return task.range(FILTER.single(selected)).estimates();
        }

        /** Like {@link #estimate}, but empty if the capacity was not found. */
        public Optional<Estimate> findEstimate() {
            return Optional.ofNullable(saturation().rate());
        }

        /**
         * Returns a lower bound of every seed's capacity, also if the search reached its upper limit. It is empty if no load meets
         * the thresholds with some seed.
         */
        public OptionalDouble atLeast() {
            return saturation().sustainedRate();
        }

        /** Returns an upper bound of every seed's capacity: the load that failed. It is empty if the search reached its upper limit. */
        public OptionalDouble below() {
            return saturation().failingRate();
        }

        /** Returns the passing and the failing load of each seed. */
        public List<SeedSaturation> seeds() {
            return saturation().seeds();
        }

        /**
         * Returns a metric by offered load, from 25% to 150% of the capacity. Under overload, a latency may be only a
         * {@link Estimate#isLowerBound lower bound}. A load at which some run has no value is omitted, with a warning on standard error.
         *
         * @throws NoSuchElementException if the capacity was not found
         */
        public NavigableMap<Double, Estimate> curve(Metric metric) {
            if (findEstimate().isEmpty()) {
                throw notFound();
            }
            String name = plan.metrics().require(metric.name()).name();
            NavigableMap<Double, Estimate> curve = new TreeMap<>();
            for (LoadPoint point : saturation().curve()) {
                Estimate estimate = point.measures().get(name);
                if (estimate != null && estimate.runs() == point.runs()) {
                    curve.put(point.rate(), estimate);
                } else {
                    System.err.println("lockstep: " + metric + " was not measured in every run of " + this + " at "
                            + point.rate() + " operations/s");
                }
            }
            return curve;
        }

        /** Returns the parameters of the selected cells, such as {@code nodes=5, protocol=raft}. */
        @Override
        public String toString() {
            return FILTER.text(selected);
        }

        private Saturation saturation() {
            Saturation saturation = FILTER.single(selected).saturation();
            if (saturation == null) {
                throw new AssertionError(
                        this + " has no valid capacity: " + whyNotPassed().orElseThrow());
            }
            return saturation;
        }

        private NoSuchElementException notFound() {
            return new NoSuchElementException(this + ": " + CapacityReport.whyNotFound(saturation())
                    + (atLeast().isPresent()
                            ? ". Raise it with capacity(precision, maxRate), or read the cell's atLeast()"
                            : ""));
        }
    }
}
