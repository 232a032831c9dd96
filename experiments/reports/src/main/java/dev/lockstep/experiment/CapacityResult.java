package dev.lockstep.experiment;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.experiment.Setup.Setting;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.page.Page;
import dev.lockstep.page.Tone;
import dev.lockstep.protocol.Metric;
import dev.lockstep.report.CapacityFits;
import dev.lockstep.report.CapacityReport;
import dev.lockstep.report.Summary;
import dev.lockstep.report.UndecidedRuns;
import dev.lockstep.saturation.CapacitySweep;
import dev.lockstep.saturation.CellCapacity;
import dev.lockstep.saturation.LoadPoint;
import dev.lockstep.saturation.Saturation;
import dev.lockstep.saturation.SaturationFailedException;
import dev.lockstep.saturation.SaturationPlan;
import dev.lockstep.scenario.ConsoleProgress;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.ArmGrid;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepSink;
import dev.lockstep.threshold.Thresholds;
import dev.lockstep.workload.OpenLoop;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The result of {@link Experiment#capacity()}: the highest offered load that meets the thresholds, in each cell and arm.
 *
 * <p>{@link #assertPassed} throws if a check did not pass, or if no load meets the thresholds with some seed. A search that
 * reached its upper limit passes, but has no {@link #estimate}.
 */
public final class CapacityResult extends StudyResult<CapacityResult> {

    private static final CellFilter<CellCapacity> FILTER = new CellFilter<>(CellCapacity::cell);

    private final Grid grid;
    private final SweepPlan plan;
    private final CapacityReport report;
    private final CapacityFits fits;
    private final Selection all;

    private CapacityResult(
            Grid grid, SweepPlan plan, List<CellCapacity> cells, CapacityFits fits, CapacityReport report) {
        this.fits = fits;
        this.grid = grid;
        this.plan = plan;
        this.report = report;
        this.all = new Selection(cells);
    }

    static CapacityResult search(Setup setup, double precision, double maxRate) {
        setup.requireOnly(
                "capacity",
                Setting.VARY,
                Setting.VARY_BETWEEN,
                Setting.DESIGN,
                Setting.CONSTRAINT,
                Setting.COMPARE_WITH,
                Setting.THRESHOLD,
                Setting.PARALLEL);
        SweepPlan plan = setup.prepare(setup.seedsOrFirst(5)).plan();
        List<String> bounds = SaturationPlan.withSuccess(setup.thresholds);
        Function<Scenario, SaturationPlan> planner = scenario -> {
            requireSearchable(scenario, bounds);
            return new SaturationPlan(scenario, plan.seeds(), bounds, precision, maxRate);
        };
        CapacitySweep sweep = new CapacitySweep(plan.cells(), planner);
        CapacityFits fits = new CapacityFits(plan.cells(), plan.varying(), !setup.isBestFitOnly);
        fits.announcement(false).ifPresent(System.err::println);
        UndecidedRuns runs = new UndecidedRuns(SweepSink.NONE);
        String task = "capacity of " + plan.title();
        List<CellCapacity> cells = sweep.run(
                setup.workers(),
                new ConsoleProgress(task)::update,
                cell -> plan.cells().size() == 1 ? runs : runs.within(cell));
        fits.searchAfter(cells, planner, setup.workers(), runs);
        List<String> ofBest = saveCapsules(plan, cells, "capacity-cell-");
        List<String> ofOthers = saveCapsules(plan, fits.outcomes(), "capacity-fit-");
        List<String> replay = ofBest.isEmpty() ? ofOthers : ofBest;
        CapacityReport report = new CapacityReport(plan, cells, fits, runs, replay);
        // also for a caller that neither prints nor asserts
        report.summary().verdicts().stream()
                .filter(verdict -> verdict.tone() != Tone.GOOD)
                .forEach(verdict -> System.err.println("lockstep: " + task + ": " + verdict.text()));
        replay.forEach(System.err::println);
        return new CapacityResult(setup.grid, plan, cells, fits, report);
    }

    /** The plan rejects these mistakes too, but in terms of the command line. */
    private static void requireSearchable(Scenario scenario, List<String> bounds) {
        Thresholds.parse("threshold", bounds, MetricRegistry.of(scenario));
        if (!(scenario.workload() instanceof OpenLoop)) {
            throw new InvalidInputException(
                    "workload must be an open loop, such as Workloads.openLoop(100): the search varies its rate");
        }
    }

    /** Saves a capsule for each failed cell, and returns the lines that replay the first. */
    private static List<String> saveCapsules(SweepPlan plan, List<CellCapacity> cells, String prefix) {
        Path directory = SweepRunner.capsuleDirectory(plan);
        List<String> replay = List.of();
        for (CellCapacity cell : cells) {
            SaturationFailedException failure = cell.failure();
            if (failure != null) {
                Path file =
                        failure.capsule().write(directory, prefix + cell.cell().index());
                if (replay.isEmpty()) {
                    replay = Searches.replay(cell.cell().scenario(), file);
                }
            }
        }
        return replay;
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

    /** Returns {@link Selection#estimatesByFit} for an experiment that has only one cell. */
    public Map<String, Estimate> estimatesByFit() {
        return all.estimatesByFit();
    }

    /** Returns {@link Selection#curve} for an experiment that has only one cell. */
    public NavigableMap<Double, Estimate> curve(Metric metric) {
        return all.curve(metric);
    }

    @Override
    void printHeading(PrintStream out) {
        report.printHeading(out);
    }

    @Override
    Summary summary() {
        return report.summary();
    }

    @Override
    void printDetails(PrintStream out) {
        report.print(out);
    }

    @Override
    Page page(String command) {
        return report.page(command);
    }

    @Override
    Collection<Integer> runtimeRevisions() {
        return plan.runtimeRevisions();
    }

    @Override
    Optional<String> whyNotPassed() {
        return report.isPassed() ? Optional.empty() : Optional.of(Searches.explanation(this));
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
         * Returns the capacity: the mean over seeds with its 95% confidence interval.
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
            return fits.range(FILTER.single(selected)).estimates();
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
