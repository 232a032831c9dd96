package dev.lockstep.runner;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import com.google.common.base.Suppliers;
import com.google.common.collect.Lists;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.ResourceMetrics;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.results.Frame;
import dev.lockstep.results.Outcome;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.notes.RunNote;
import dev.lockstep.store.Arguments;
import dev.lockstep.study.FitRangeReport;
import dev.lockstep.study.Frames;
import dev.lockstep.study.SweepOutput;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.FitSweep;
import dev.lockstep.sweep.RunFigures;
import dev.lockstep.sweep.StoredSweep;
import dev.lockstep.sweep.StoredThresholds;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepFolder;
import dev.lockstep.sweep.SweepMetrics;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import dev.lockstep.threshold.RunThreshold;
import dev.lockstep.threshold.ThresholdOutcome;
import dev.lockstep.threshold.Thresholds;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A study whose runs form a grid of cells and seeds: a sweep, comparison, diagnosis, benchmark suite or baseline. */
public final class SweepTask implements StudyTask {

    private final SweepExecution execution;
    private final SweepPlan plan;
    private final SweepOutput output;
    private final RunValues values;
    private final Set<String> unmet = new LinkedHashSet<>();
    private String name;
    private FitSweep fits;
    private Thresholds thresholds = Thresholds.none();
    private SweepSink listener = SweepSink.NONE;
    private @Nullable Consumer<Run> preparation;
    private @Nullable Path directory;
    private boolean isResumed;
    private @Nullable TrialSeries trials;
    private @Nullable SweepResult result;

    public SweepTask(SweepExecution execution, SweepOutput output) {
        execution.requireHeap();
        this.execution = execution;
        this.plan = execution.plan();
        this.output = output;
        this.name = plan.name();
        // only a large sweep asks, so a small one does not pay for the answer
        Supplier<Predicate<String>> shown = Suppliers.memoize(() -> SweepMetrics.mayBeShown(measures(), plan));
        this.values = new RunValues(metric -> shown.get().test(metric), RunValues.MAX_RUNS_WITH_ALL_METRICS);
        this.fits = new FitSweep(execution, false);
    }

    /** Sets the name under which the runs are recorded, instead of that of their first scenario. */
    public SweepTask named(String subject) {
        name = subject;
        return this;
    }

    /** Evaluates every run against thresholds. */
    public SweepTask evaluating(Thresholds bounds) {
        thresholds = bounds;
        return this;
    }

    /** Passes each run under the best fit to a listener, including those that a resumed sweep has saved. */
    public SweepTask notifying(SweepSink sink) {
        listener = sink;
        return this;
    }

    /** Passes each run that is simulated in this process to an action, on its worker and before it begins. */
    public SweepTask preparing(Consumer<Run> action) {
        preparation = action;
        return this;
    }

    /** Sets whether to repeat the runs under the alternatives of fitted costs. */
    public SweepTask overFits(boolean isWanted) {
        fits = new FitSweep(execution, isWanted);
        return this;
    }

    public SweepTask asTrials(TrialSeries series) {
        trials = series;
        output.declareTrials();
        execution.stoppingCells(run -> RunLog.violatesProperty(run.result()));
        return this;
    }

    /** Saves the runs in a directory, if one is given, and optionally resumes the sweep that it has. */
    public SweepTask savingTo(@Nullable Path out, boolean resumes) {
        directory = out;
        isResumed = resumes;
        return this;
    }

    @Override
    public Plan plan() {
        return new Plan(name, setUp(), plan.cells(), plan.runs(), plan.choice().experiment());
    }

    /** The cells have the current defaults, which need not be those of stored runs of another revision. */
    private String setUp() {
        List<Integer> revisions = Optional.ofNullable(isResumed ? directory : null)
                .flatMap(StoredSweep::finishedInOtherRevision)
                .map(StoredSweep::revisions)
                .orElseGet(execution::revisions);
        return revisions.equals(List.of(RuntimeRevision.LATEST))
                ? output.setUp(plan)
                : name + ": stored runs of " + RuntimeRevision.text(revisions) + ", seeds "
                        + plan.seeds().listing();
    }

    @Override
    public Optional<Frame> tableColumns(List<String> metrics) {
        Frame columns = Frames.columns(plan, known(metrics), metrics);
        columns.metrics().forEach(metric -> values.requireKept(metric.name(), plan.runs()));
        return Optional.of(columns);
    }

    /** The metrics of an experiment are known only after a run, which the sweep then reuses. */
    private MetricRegistry known(List<String> names) {
        MetricRegistry known = plan.metrics();
        if (plan.choice().experiment() != null
                && names.stream().anyMatch(one -> known.find(one).isEmpty())) {
            return known.withReported(RunFigures.of(execution.early(0).result()).keySet());
        }
        return execution.isSimulatedLocally()
                ? known
                : known.withReported(
                        names.stream().filter(ResourceMetrics::isResource).toList());
    }

    private List<String> measures() {
        return output.measures().isEmpty() && !plan.cells().isEmpty()
                ? MetricRegistry.selectedIn(plan.cells().get(0).scenario()).stream()
                        .filter(metric -> plan.metrics().find(metric).isPresent())
                        .toList()
                : output.measures();
    }

    @Override
    public Outcome run(RunLog log, EntryPoint entry) {
        log.evaluating(thresholds).expect(plan.choice().until() == null ? plan.runs() + fits.runs() : 0);
        Consumer<Run> watching = run -> thresholds.prepare(
                run,
                alert -> Optional.ofNullable(trials)
                        .ifPresent(series -> series.alerts().accept(run, alert)));
        if (preparation != null) {
            execution.preparing(preparation.andThen(watching));
        } else if (!thresholds.metrics().isEmpty()) {
            execution.preparing(watching);
        }
        execution.following(log.polling()).gating(thresholds.metrics());
        if (plan.choice().until() == null) {
            execution.metering(log.work(), fits.runs());
        }
        if (trials != null) {
            log.savingTo(trials.capsules()).asTrials();
        } else if (directory != null) {
            log.savingTo(SweepFolder.capsules(directory));
        }
        if (fits.runs() > 0) {
            StudyRunner.announceFits(
                    (plan.choice().until() == null ? "" : "up to ") + NumberFormats.counted(fits.runs(), "more run"),
                    entry);
        }
        long startNanos = System.nanoTime();
        SweepResult best = runAndSave(run -> completed(run, log, entry), entry);
        double wallSeconds = (System.nanoTime() - startNanos) / NANOS_PER_SECOND;
        SweepResult all = entry.expendable(() -> fits.runAfter(best, directory, isResumed, entry::status, run -> {
            Cell cell = fits.cells().reported(run.cell());
            log.add(cell, cell, run, "fit-" + run.cell().index());
        }));
        result = all;
        return outcome(all, wallSeconds, log);
    }

    private void completed(SweepRun run, RunLog log, EntryPoint entry) {
        boolean isNew = execution.isNew(run);
        if (isNew) {
            execution
                    .takeReal(run)
                    .ifPresentOrElse(
                            real -> entry.recorder()
                                    .add(run.cell().scenario(), run.cell().parameters(), real),
                            () -> entry.recorder().completed(run));
        }
        output.completed(run);
        listener.completed(run);
        log.add(run.cell(), run.cell(), run, "cell-" + run.cell().index());
        List<RunThreshold> all = Stream.concat(
                        output.thresholdsOf(run).orElse(List.of()).stream(), thresholds.latest().stream())
                .toList();
        all.stream().filter(one -> one.met() == null || one.crossed()).forEach(one -> unmet.add(one.threshold()));
        if (isNew) {
            entry.recorder().thresholds(all);
        }
        if (entry.needsTable()) {
            RunResult ended = run.result();
            boolean isInvalid = ended.caveats().stream().anyMatch(note -> note.kind() == RunNote.Kind.INVALID_TIMINGS);
            values.add(run.cell(), ended, RunValues.verdict(ended.verdict(), isInvalid, all));
        }
    }

    private SweepResult runAndSave(SweepSink sink, EntryPoint entry) {
        Path out = directory;
        if (out == null) {
            return execute(sink, entry);
        }
        return entry.locking(out, lock -> {
            SweepFolder.prepare(lock, trials != null, isResumed, entry::status);
            try (SweepFolder files = fits.open(lock, isResumed, entry::status)) {
                SweepSink saving = files.saving(execution, isResumed, entry::status, sink);
                List<String> texts = Lists.transform(thresholds.outcomes(), ThresholdOutcome::threshold);
                // none counts as met until all runs are evaluated, because the process may die after the last row
                StoredThresholds.write(out, texts, texts);
                SweepResult saved = execute(saving, entry);
                if (saved.isComplete()) {
                    StoredThresholds.write(out, texts, List.copyOf(unmet));
                }
                files.finish(saved, output.columns());
                return saved;
            }
        });
    }

    private SweepResult execute(SweepSink sink, EntryPoint entry) {
        Supplier<SweepResult> runs = () -> execution.run(sink);
        return execution.isSimulatedLocally() ? entry.expendable(runs) : runs.get();
    }

    private Outcome outcome(SweepResult all, double wallSeconds, RunLog log) {
        Outcome outcome = output.outcome(all, wallSeconds, log);
        if (!all.isComplete()) {
            outcome.interrupted("interrupted: " + NumberFormats.countedOf(all.runs(), plan.runs(), "run"));
        } else if (!fits.isComplete()) {
            outcome.interrupted("interrupted: runs of the equally good fits are missing");
        }
        List<String> metrics = fits.runs() == 0 ? List.of() : output.metrics(all);
        new FitRangeReport(
                        plan.cells(),
                        plan.varying(),
                        metrics.stream()
                                .flatMap(metric -> all.cells().stream()
                                        .filter(cell -> cell.runs() > 0)
                                        .map(cell -> fits.range(cell, metric)))
                                .toList())
                .addTo(outcome);
        outcome.revisions(execution.revisions()).summary().findings(execution.versionNotes());
        // the summary may add metrics to those that were asked for
        return outcome.tabulated(names -> table(
                        all,
                        log,
                        !names.isEmpty()
                                ? names
                                : measures().isEmpty() ? outcome.summary().metrics() : measures()))
                .fingerprint(all.fingerprint());
    }

    /** The summary of a suite or a baseline has no metrics, so their table has those of a sweep. */
    private Frame table(SweepResult all, RunLog log, List<String> names) {
        List<String> shown = names.isEmpty() ? SweepMetrics.orDefaults(SweepMetrics.shown(measures(), all)) : names;
        MetricRegistry known = all.metrics().and(plan.metrics(measures())).withReported(values.names());
        return Frames.of(all, values, log, Frames.metrics(known, shown));
    }

    @Override
    public Optional<Arguments> repeat(long seed) {
        return Optional.ofNullable(trials).map(series -> series.repeat().apply(seed));
    }

    @Override
    public void stop() {
        fits.stop();
    }

    /** Returns the result of the finished task, including the checks of the runs under other fits. */
    public SweepResult result() {
        return Objects.requireNonNull(result);
    }

    /** Returns the metrics of each run under the best fit, if the entry point needs a table. */
    public RunValues values() {
        return values;
    }

    public FitSweep fits() {
        return fits;
    }
}
