package dev.lockstep.cli.study;

import dev.lockstep.check.FailedCode;
import dev.lockstep.cli.shared.CommandLines;
import dev.lockstep.cli.shared.CommandSession;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.ExperimentOptions;
import dev.lockstep.cli.shared.Exports;
import dev.lockstep.cli.shared.ScenarioSource;
import dev.lockstep.comparison.ArmComparison;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.history.DuckDbLibrary;
import dev.lockstep.history.ParquetFile;
import dev.lockstep.metric.MetricConstants;
import dev.lockstep.node.Internal;
import dev.lockstep.results.Outcome;
import dev.lockstep.runner.RepeatCommand;
import dev.lockstep.runner.SweepTask;
import dev.lockstep.runner.TrialSeries;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.study.sweep.SweepStudy;
import dev.lockstep.sweep.InvalidSweepException;
import dev.lockstep.sweep.Mistakes;
import dev.lockstep.sweep.RunColumns;
import dev.lockstep.sweep.RunPlace;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.StoredSweep;
import dev.lockstep.sweep.Sweep;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepFailedException;
import dev.lockstep.sweep.SweepFolder;
import dev.lockstep.sweep.SweepMetrics;
import dev.lockstep.sweep.SweepParameter;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.Variant;
import dev.lockstep.threshold.Thresholds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Simulates cells times seeds. It is all of {@code sweep}, and of {@code run} and {@code compare} whenever they have several runs. */
@Internal
public final class GridRun {

    /** A larger sweep takes hours or days and may be a mistake, so it requires {@code --yes}. */
    private static final int MAX_UNCONFIRMED_RUNS = 1_000_000;

    private static final int MANY_RUNS = 1_000;

    private final ExperimentOptions inputs;
    private final GridOptions grid;
    private final CommandSession session;
    private SweepOptions options = SweepOptions.none();
    private @Nullable Seeds seeds;
    private double smallest = ArmComparison.SMALLEST;
    private @Nullable TrialSeries trials;
    private boolean savesRuns = true;

    // From the options, or else from the sweep file.
    private List<String> measures;
    private List<String> thresholds;

    public GridRun(ExperimentOptions inputs, GridOptions grid, CommandSession session) {
        this.inputs = inputs;
        this.grid = grid;
        this.session = session;
        this.measures = inputs.measures();
        this.thresholds = inputs.thresholds();
    }

    GridRun with(SweepOptions ofSweep) {
        options = ofSweep;
        return this;
    }

    /** Sets the seeds, instead of those of {@code --seeds} or the sweep file. */
    public GridRun seeds(Seeds chosen) {
        seeds = chosen;
        return this;
    }

    /** Sets the smallest relative difference between arms that is a finding. */
    GridRun smallest(double fraction) {
        smallest = fraction;
        return this;
    }

    /**
     * Makes the runs of the only cell trials.
     *
     * @param areSaved whether {@code --out} gets the runs in addition to the capsules
     */
    public GridRun asTrials(TrialSeries series, boolean areSaved) {
        trials = series;
        savesRuns = areSaved;
        return this;
    }

    /** Validates the whole grid, runs it, prints and saves its outcome, passes that on, and returns the exit code. */
    public int run(Consumer<Outcome> afterwards) {
        session.requireOutputNotInUse(inputs.out());
        SweepExecution here = prepare();
        SweepPlan plan = here.plan();
        plan.cells().forEach(cell -> session.requireWatchable(cell.scenario()));
        Exports exports = SweepExport.claim(plan, mayUse(inputs.out()), inputs, session);
        try (RunPlace elsewhere = options.distribution.open()) {
            Outcome outcome = runAndSave(elsewhere == null ? here : here.on(elsewhere), exports);
            afterwards.accept(outcome);
            return ExitCode.of(outcome, session);
        } catch (SweepFailedException e) {
            return aborted(plan, e);
        }
    }

    private Outcome runAndSave(SweepExecution execution, Exports exports) {
        Path out = inputs.out();
        SweepPlan plan = execution.plan();
        SweepTask task = new SweepTask(
                        execution,
                        new SweepStudy(execution, measures, options.analysis.questions()).comparingArms(smallest))
                .overFits(options.wantsRangeOverFits() && inputs.arms().isEmpty())
                .evaluating(Thresholds.parse(thresholds, plan.metrics()))
                .savingTo(savesRuns ? out : null, grid.isResumed);
        if (trials != null) {
            task.asTrials(trials);
        }
        if (options.analysis.isParquet()) {
            // fail before the runs, not after them
            DuckDbLibrary.require();
        }
        Outcome outcome = SweepExport.run(task, plan, exports, measures, inputs.workers(), session);
        if (options.analysis.isParquet() && out != null) {
            ParquetFile.write(
                    SweepFolder.runs(out),
                    column -> RunColumns.sqlType(task.result().plan(), column),
                    out.resolve("runs.parquet"));
        }
        return outcome;
    }

    private int aborted(SweepPlan plan, SweepFailedException e) {
        if (e.getCause() instanceof InvalidInputException invalid) {
            // some input errors surface only when the experiment runs
            throw invalid;
        }
        FailedCode.rethrowOutOfMemory(e);
        int exitCode = session.defect(e);
        Path out = inputs.out();
        RepeatCommand repeat = new RepeatCommand(
                plan.choice().experiment(), out == null ? Path.of("") : SweepFolder.capsules(out), "aborted-");
        session.err()
                .println("to reproduce this run: "
                        + CommandLines.withProtocols(repeat.arguments(e.cell(), e.seed(), Thresholds.none())));
        return exitCode;
    }

    /** Validates all input and prepares the sweep. Errors are collected and reported together. */
    private SweepExecution prepare() {
        Mistakes problems = new Mistakes();
        Optional<SweepSource> source = problems.attempt(
                () -> SweepSource.of(inputs.entry(), inputs.scenarios().get(0)));
        Optional<SweepFile> file = source.map(SweepSource::file);
        List<SweepParameter> parameters = parameters(file, problems);
        Optional<Seeds> wanted = Optional.ofNullable(seeds)
                .or(() -> problems.attempt(() -> Seeds.parse(
                        inputs.seeds().or(() -> file.map(SweepFile::seedsText)).orElse("1..10"))));
        checkOutput(problems);
        Sweep sweep = source.flatMap(found -> problems.attempt(() -> cells(found, parameters)))
                .orElseThrow(problems::exception);
        file.ifPresent(this::complete);
        problems.attempt(() -> sweep.design(options.design.of(file)));
        (grid.constraints.isEmpty() ? file.map(SweepFile::constraints).orElse(List.of()) : grid.constraints)
                .forEach(sweep::constraint);
        wanted.ifPresent(sweep::seeds);
        sweep.beforeBinding(cells -> announce(cells, wanted.map(Seeds::count).orElse(1)));
        options.analysis.addTo(sweep);
        problems.check(() -> Optional.ofNullable(options.distribution.shard()).ifPresent(sweep::shard));
        problems.attempt(() -> sweep.parallel(inputs.workers()));
        try {
            SweepExecution execution = measuring(sweep.prepare(), problems);
            if (problems.isEmpty()) {
                return execution;
            }
        } catch (InvalidSweepException e) {
            problems.addAll(e.problems());
            if (inputs.scenarios().size() == 1 && inputs.arms().isEmpty() && grid.variants.isEmpty()) {
                problems.addAll(SweepMetrics.unknown(
                        measures.stream()
                                .filter(name -> !MetricConstants.isConstant(name))
                                .toList(),
                        source.orElseThrow().tree(),
                        inputs.assignments()));
            }
        }
        throw problems.exception();
    }

    /** Returns the parameters of the sweep file that no option replaces, and then those of the options. */
    private List<SweepParameter> parameters(Optional<SweepFile> file, Mistakes problems) {
        List<SweepParameter> given = new ArrayList<>();
        for (String assignment : inputs.assignments()) {
            problems.attempt(() -> inputs.parameter(assignment)).ifPresent(parameter -> {
                // as in a single run, a later value replaces an earlier one
                given.removeIf(earlier -> earlier.isFixed()
                        && parameter.isFixed()
                        && earlier.path().equals(parameter.path()));
                given.add(parameter);
            });
        }
        Stream<SweepParameter> written = file.stream()
                .flatMap(sweep -> sweep.parsedParameters().stream())
                .filter(parameter ->
                        given.stream().noneMatch(other -> other.path().equals(parameter.path())));
        return Stream.concat(written, given.stream()).toList();
    }

    private void checkOutput(Mistakes problems) {
        Path out = inputs.out();
        problems.check(() -> options.distribution.requireOutput(out));
        if (out == null && grid.isResumed) {
            problems.add("--resume requires --out DIR, the directory of the interrupted sweep");
        } else if (out != null && !mayUse(out)) {
            problems.attempt(() -> SweepFolder.requireFree(out));
        }
    }

    /** Returns whether the directory may already have runs. */
    private boolean mayUse(@Nullable Path out) {
        return grid.isResumed || !savesRuns || (out != null && trials != null && SweepFolder.hasTrials(out));
    }

    private Sweep cells(SweepSource source, List<SweepParameter> parameters) {
        Path out = inputs.out();
        ScenarioTree base = out != null && grid.isResumed ? StoredSweep.resumedBase(out, source.tree()) : source.tree();
        List<Variant> variants = grid.variants.stream().map(Variant::parse).toList();
        return inputs.cells(base, source.experiment(), parameters, variants).sweep();
    }

    /** Adds the selected metrics to the runs, and checks the options that depend on the plan. */
    private SweepExecution measuring(SweepExecution cells, Mistakes problems) {
        MetricSelection selection = inputs.selection(measures, cells.plan()::metrics);
        measures = selection.names();
        SweepExecution execution = cells.measuring(selection);
        SweepPlan plan = execution.plan();
        Path out = inputs.out();
        problems.addAll(SweepMetrics.unknown(measures, execution));
        problems.addAll(Thresholds.problems(thresholds, plan.metrics()));
        options.analysis.check(execution, measures, out, problems);
        if (problems.isEmpty() && SweepStudy.comparesArms(plan)) {
            problems.check(() -> SweepMetrics.requireShared(measures, plan.cells()));
        }
        if (plan.runs() > MAX_UNCONFIRMED_RUNS && !options.isConfirmed) {
            problems.add(String.format(
                    Locale.ROOT,
                    "the sweep has %,d runs, which is more than %,d: add --yes to run it",
                    plan.runs(),
                    MAX_UNCONFIRMED_RUNS));
        }
        if (out != null && grid.isResumed) {
            problems.attempt(() -> SweepFolder.requireSame(out, plan));
        }
        return execution;
    }

    /** Shows that a large sweep has started: its heading follows the check of all cells, and JSON has none. */
    private void announce(int cells, int seedCount) {
        if (cells > Sweep.MANY_CELLS || (session.isJson() && (long) cells * seedCount >= MANY_RUNS)) {
            session.messages().printf(Locale.ROOT, "preparing   %d x %d runs (cells x seeds)%n", cells, seedCount);
            session.messages().flush();
        }
    }

    /** Fills in options that were not given from the sweep file. */
    private void complete(SweepFile file) {
        if (measures.isEmpty()) {
            measures = file.measures();
        }
        if (thresholds.isEmpty()) {
            thresholds = file.thresholds();
        }
    }

    /**
     * The resolved first operand.
     *
     * @param tree the scenario
     * @param experiment the experiment that runs it if experiment parameters are varied, or null for a scenario
     *     embedded in a sweep file
     * @param file the sweep file, or null if the argument is a scenario
     */
    private record SweepSource(
            ScenarioTree tree,
            @Nullable CatalogEntry experiment,
            @Nullable SweepFile file) {

        /**
         * Resolves an experiment name, a scenario file or a sweep file.
         *
         * @throws InvalidInputException if it does not exist or is invalid
         */
        static SweepSource of(CatalogEntry entry, String nameOrFile) {
            ScenarioTree tree = ScenarioSource.tree(entry);
            JsonNode fields = tree.toJson();
            if (!SweepFile.isSweep(fields)) {
                return new SweepSource(tree, entry, null);
            }
            Path path = Path.of(nameOrFile);
            SweepFile file = SweepFile.read(path, fields);
            if (!file.scenario().isString()) {
                return new SweepSource(ScenarioTree.of(file.scenario()).readFrom(path), null, file);
            }
            String scenario = file.scenario().stringValue(null);
            Path sibling = path.resolveSibling(scenario);
            String found = Files.isRegularFile(sibling) ? sibling.toString() : scenario;
            CatalogEntry named = ScenarioSource.find(found);
            return new SweepSource(ScenarioSource.tree(named), named, file);
        }
    }
}
