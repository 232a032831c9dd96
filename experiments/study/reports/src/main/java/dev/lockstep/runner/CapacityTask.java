package dev.lockstep.runner;

import dev.lockstep.protocol.Metric;
import dev.lockstep.report.setup.SetUpText;
import dev.lockstep.results.Frame;
import dev.lockstep.results.Outcome;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.saturation.CapacitySweep;
import dev.lockstep.saturation.CellCapacity;
import dev.lockstep.saturation.Saturation;
import dev.lockstep.saturation.SaturationPlan;
import dev.lockstep.saturation.SearchWork;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.study.FitRangeReport;
import dev.lockstep.study.ProtocolDifferences;
import dev.lockstep.study.capacity.CapacityReport;
import dev.lockstep.study.capacity.CapacityTables;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.FitCells;
import dev.lockstep.sweep.FitRange;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Function;

/** A saturation search in each cell of a grid, and again under the alternatives of fitted costs. */
public final class CapacityTask implements StudyTask {

    private final SweepPlan grid;
    private final Function<Scenario, SaturationPlan> planner;
    private final CapacitySweep searches;
    private final FitCells fits;
    private final int workers;
    private volatile boolean isStopped;
    private List<CellCapacity> best = List.of();
    private List<CellCapacity> others = List.of();

    /**
     * Validates the search of every cell.
     *
     * @param shown the metrics to show, each of which some cell has
     * @param overFits whether to repeat the searches under the alternatives of fitted costs
     */
    public CapacityTask(
            SweepPlan grid,
            MetricSelection shown,
            Function<Scenario, SaturationPlan> search,
            int workers,
            boolean overFits) {
        // only the protocols that have a metric know its aliases
        MetricSelection metrics =
                new MetricSelection(grid.metrics().resolve(shown.names()), shown.added(), shown.constants());
        this.grid = grid;
        this.planner = scenario -> {
            // the load curve shows the metric of each bound
            MetricSelection bounded = MetricSelection.NONE;
            for (Metric percentile :
                    search.apply(metrics.applyTo(scenario)).thresholds().percentiles()) {
                bounded = bounded.with(percentile);
            }
            return search.apply(metrics.recording(bounded).applyTo(scenario));
        };
        this.searches = new CapacitySweep(grid.cells(), planner);
        this.fits = new FitCells(overFits ? grid.cells() : List.of());
        this.workers = workers;
    }

    @Override
    public Plan plan() {
        return new Plan(grid.name(), SetUpText.of(grid, scenario -> "a search for the highest load"), grid.cells(), 0);
    }

    @Override
    public Optional<Frame> tableColumns(List<String> metrics) {
        return Optional.of(
                CapacityTables.columns(grid, planner.apply(grid.cells().get(0).scenario()), metrics));
    }

    @Override
    public Outcome run(RunLog log, EntryPoint entry) {
        try {
            return search(log, entry);
        } catch (CancellationException interrupted) {
            if (!isStopped) {
                throw interrupted;
            }
            return report(log).interrupted(searches.brackets(grid.cells().get(0)));
        }
    }

    private Outcome search(RunLog log, EntryPoint entry) {
        int more = fits.alternatives().size();
        if (more > 0) {
            StudyRunner.announceFits(more + (more == 1 ? " more search" : " more searches"), entry);
        }
        ProgressListener listener = ProgressListener.both(
                ProgressListener.cancellingWhen(() -> isStopped), ProgressListener.polling(log.polling()::poll));
        SearchWork work = new SearchWork(log.work(), grid.cells().size() + more);
        best = entry.expendable(() -> searches.run(
                workers,
                listener,
                work,
                cell -> log.within(
                        cell, grid.cells().size() == 1 ? "" : "cell-" + cell.index(), recorder(cell, entry))));
        if (more > 0) {
            others = entry.expendable(() -> new CapacitySweep(fits.alternatives(), planner)
                    .withoutCurves()
                    .run(
                            workers,
                            listener,
                            work,
                            cell -> log.within(fits.reported(cell), "fit-" + cell.index(), recorder(cell, entry))));
        }
        Outcome outcome = ProtocolDifferences.addTo(report(log).outcome(others), log);
        new FitRangeReport(
                        grid.cells(),
                        grid.varying(),
                        best.stream().map(this::range).toList())
                .addTo(outcome);
        return outcome;
    }

    private CapacityReport report(RunLog log) {
        return new CapacityReport(grid, planner.apply(grid.cells().get(0).scenario()), searches.finished(), log);
    }

    /** In a grid, a run is recorded with the parameters of its cell, in addition to its load. */
    private SweepSink recorder(Cell cell, EntryPoint entry) {
        SweepSink recorder =
                entry.recorder().evaluating(planner.apply(cell.scenario()).thresholds());
        return grid.cells().size() == 1
                ? recorder
                : run -> recorder.completed(new SweepRun(
                        run.index(),
                        RunLog.inside(cell, run.cell()),
                        run.result(),
                        run.faults(),
                        run.capsule(),
                        run.worker()));
    }

    @Override
    public void stop() {
        isStopped = true;
    }

    /** Returns what the finished task found in each cell, under the best fit. */
    public List<CellCapacity> cells() {
        return best;
    }

    /** Returns the capacity of a cell under each fit. */
    public FitRange range(CellCapacity cell) {
        return fits.range(cell.cell(), FitRangeReport.CAPACITY, value(cell), other -> value(others.get(other.index())));
    }

    private static FitRange.Value value(CellCapacity cell) {
        Saturation search = cell.saturation();
        if (search == null) {
            return FitRange.Value.FAILED;
        } else if (!cell.sustainsLoad()) {
            return FitRange.Value.absent("no load meets the bounds");
        }
        Estimate atLeast = new Estimate(
                        search.seeds().size(), search.sustainedRate().orElseThrow(), null, null)
                .marked(Estimate.Bound.LOWER, null);
        return new FitRange.Value(Objects.requireNonNullElse(search.rate(), atLeast), null);
    }
}
