package dev.lockstep.experiment;

import dev.lockstep.comparison.ArmComparison;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Outcome;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.runner.SweepTask;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.study.DifferenceFrames;
import dev.lockstep.study.query.TrafficCache;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.FitSweep;
import dev.lockstep.sweep.SweepResult;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalDouble;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** The result of {@link Experiment#run}: tables, reports, the verdict of all checks, and estimates by cell. */
public final class ExperimentResult extends StudyResult<ExperimentResult> {

    private final Grid grid;
    private final int workers;
    private final TrafficCache trafficCache = new TrafficCache();
    private final Outcome outcome;
    private final SweepResult sweep;
    private final FitSweep fits;
    private final RunValues values;
    private final @Nullable ArmComparison comparison;

    ExperimentResult(Setup setup, SweepTask task, Outcome outcome, @Nullable ArmComparison comparison) {
        this.grid = setup.grid;
        this.workers = setup.workers();
        this.outcome = outcome;
        this.sweep = task.result();
        this.fits = task.fits();
        this.values = task.values();
        this.comparison = comparison;
    }

    // Compiled callers link to these methods with this return type, which the inherited ones lose by erasure.

    @Override
    public ExperimentResult print() {
        return super.print();
    }

    @Override
    public ExperimentResult print(PrintStream out) {
        return super.print(out);
    }

    @Override
    public ExperimentResult printSummary() {
        return super.printSummary();
    }

    @Override
    public ExperimentResult printSummary(PrintStream out) {
        return super.printSummary(out);
    }

    @Override
    public ExperimentResult report(Path file) {
        return super.report(file);
    }

    @Override
    public ExperimentResult report(String file) {
        return super.report(file);
    }

    /**
     * Asserts that every run was checked and met the thresholds, and that no check failed or remained undecided.
     *
     * @throws AssertionError with the cells, seeds and violations, and the command that replays the first failure
     */
    @Override
    public ExperimentResult assertPassed() {
        return super.assertPassed();
    }

    /**
     * Asserts that the measurements are those of a safe system. Unlike {@link #assertPassed}, it accepts runs that only left requests
     * unserved, as is usual on a bad network. To require service, set a threshold on availability.
     *
     * @throws AssertionError if any check failed, a threshold was not met, a check other than {@code progress} is undecided, or no other
     *     passed. Linearizability may be undecided in a run without any response, if it passed in another
     */
    public ExperimentResult assertSafe() {
        if (!outcome.isSafe()) {
            throw new AssertionError(whyNotPassed().orElse("safety was not checked: no check other than progress ran"));
        }
        return this;
    }

    /** Returns the overall verdict of all checks in all runs. It does not include the thresholds. */
    public CheckStatus status() {
        return sweep.checks().status();
    }

    /** Selects the cells in which a parameter has this value. */
    public CellSelection where(String parameter, Object value) {
        return all().where(parameter, value);
    }

    /** Selects the cells of an arm. */
    public CellSelection arm(String name) {
        return all().arm(name);
    }

    /** Returns every cell, in grid order. */
    public List<CellSelection> cells() {
        return all().cells();
    }

    /** Returns {@link CellSelection#estimate} for an experiment that has only one cell. */
    public Estimate estimate(Metric metric) {
        return all().estimate(metric);
    }

    /** Returns {@link CellSelection#valuesBySeed} for an experiment that has only one cell. */
    public SortedMap<Long, OptionalDouble> valuesBySeed(Metric metric) {
        return all().valuesBySeed(metric);
    }

    /**
     * Returns all differences from the first arm or the control cell, with findings and caveats.
     *
     * @throws IllegalStateException if the experiment has neither arms nor a control
     */
    public ArmComparison comparison() {
        if (comparison == null) {
            throw new IllegalStateException("nothing was compared: call compareWith or control before run");
        }
        return comparison;
    }

    /**
     * Returns a row for each cell but the first arm or the control, with its mean difference from that one and the 95 % interval, paired
     * by seed. A difference is absent unless both have an exact value for every seed, or it is a lower bound.
     *
     * @param metrics compared metrics; by default those of the summary
     * @throws IllegalStateException if the experiment has neither arms nor a control
     */
    public DataTable differences(Metric... metrics) {
        return table(DifferenceFrames.of(sweep, comparison(), frame(metrics).means(), metrics.length > 0));
    }

    /**
     * Returns the underlying result, with its fingerprint and failed runs. Its estimates exclude failed runs without
     * throwing.
     */
    public SweepResult sweep() {
        return sweep;
    }

    /** Returns a query of all runs, for timelines, exports and further metrics. */
    public Query query() {
        return all().query();
    }

    TrafficCache trafficCache() {
        return trafficCache;
    }

    int workers() {
        return workers;
    }

    @Override
    Outcome outcome() {
        return outcome;
    }

    @Override
    int mainSections() {
        return comparison == null ? 1 : 2;
    }

    Grid grid() {
        return grid;
    }

    FitSweep fits() {
        return fits;
    }

    RunValues values() {
        return values;
    }

    private CellSelection all() {
        return new CellSelection(this, sweep.cells());
    }
}
