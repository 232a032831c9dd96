package dev.lockstep.cli.run;

import dev.lockstep.cli.shared.CommandLines;
import dev.lockstep.cli.shared.CommandSession.SharedOption;
import dev.lockstep.cli.shared.ExperimentOptions;
import dev.lockstep.cli.shared.Exports;
import dev.lockstep.cli.shared.PictureOption;
import dev.lockstep.cli.shared.ScenarioSource;
import dev.lockstep.cli.shared.ShrinkSession;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.cli.shared.Watchable;
import dev.lockstep.cli.study.GridOptions;
import dev.lockstep.cli.study.GridRun;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.experiment.Setting;
import dev.lockstep.experiment.Verb;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.results.Outcome;
import dev.lockstep.runner.TrialSeries;
import dev.lockstep.scenario.Catalog;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.engine.ClusterMemory;
import dev.lockstep.scenario.engine.EarlyWarnings;
import dev.lockstep.scenario.settings.ExperimentParameters;
import dev.lockstep.shrink.ShrunkFiles;
import dev.lockstep.store.Arguments;
import dev.lockstep.store.EarlierResults;
import dev.lockstep.sweep.FailedRun;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.Sweep;
import dev.lockstep.threshold.Thresholds;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code lockstep run}. */
@Command(
        name = "run",
        description = "Simulate a scenario in virtual time. The same scenario and seed produce the same run on"
                + " every machine.%n",
        footer = {
            "",
            "If a check fails, the exit code is 1 and a capsule (reproduction file) is written to the --out",
            "directory or the working directory."
        })
public final class RunCommand extends Subcommand implements Watchable {

    /** The default number of seeds of a sweep. An experiment chooses its number of trials for its own procedure. */
    private static final int MAX_SCENARIO_TRIALS = 10;

    private final ExperimentOptions inputs = accept(Verb.RUN)
            .describing(
                    Setting.SET,
                    "Override a scenario field, such as nodes=7, or run each value of a list, such as nodes=3,5,7."
                            + " Address list items by index, protocol options as options.NAME, and experiment parameters as"
                            + " experiment.NAME. Repeatable.")
            .describing(
                    Setting.SEEDS,
                    "Run one trial with each of these seeds, such as 50 for 1..50, or 1,5,9..12. One scenario stops at the first"
                            + " property violation.")
            .describing(
                    Setting.PARALLEL,
                    "Threads for trials or for one long run. Default: the number of cores. A single cluster uses at"
                            + " most two.")
            .describing(
                    Setting.OUT,
                    "Save the result (run.json) and the operation history (history.jsonl, history.edn; see"
                            + " 'lockstep check') in DIR. Several runs are saved as by 'lockstep sweep'.");

    @Mixin
    private final TrialOptions trials = new TrialOptions();

    @Mixin
    private final GridOptions grid = new GridOptions();

    @Option(names = "--shrink", description = ShrinkSession.OPTION_HELP)
    private boolean shrink;

    @Option(
            names = Watchable.OPTION,
            description = "Keep running, and run again whenever the scenario file, a file that it refers to, or the"
                    + " classes of --with change. Ctrl-C ends it.")
    private boolean watch;

    @Mixin
    private final PictureOption picture = new PictureOption();

    public RunCommand(Terminal terminal) {
        super(terminal, SharedOption.SUMMARY, SharedOption.JSON, SharedOption.HISTORY, SharedOption.REPORT);
    }

    @Override
    public boolean isWatchRequested() {
        return watch;
    }

    @Override
    public void validateBeforeWatching() {
        String scenario = inputs.scenarios().get(0);
        Path out = inputs.out();
        Watchable.requireRereadable(scenario);
        trials.seeds(inputs.seeds().orElse(null), 1, 1);
        validateOptions();
        if (shrink && ShrunkFiles.isScenarioIn(out == null ? Path.of("") : out, scenario)) {
            throw new InvalidInputException("--shrink could overwrite the watched file " + scenario
                    + ": rename it, or give another directory with --out");
        }
        if (out != null) {
            // once, because a copy for each edit would fill the disk
            EarlierResults.copy(out, RunArtifacts.FILES, session.err()::println);
        }
    }

    private void validateOptions() {
        Integer parallel = inputs.parallel();
        if (parallel != null) {
            Sweep.requireWorkers(parallel);
        }
        picture.validate();
        inputs.export().parse(session, inputs.out(), picture.files());
    }

    @Override
    protected int execute() {
        CatalogEntry entry = inputs.entry();
        if (inputs.hasSeveralCells() || grid.hasVariants()) {
            return runGrid(entry);
        }
        Scenario changed = inputs.scenario(MetricRegistry::of);
        Record parameters = ExperimentParameters.changed(
                entry,
                inputs.assignments().stream()
                        .filter(ExperimentParameters::isAssignment)
                        .toList());
        Seeds seeds = seeds(entry, entry.trials());
        if (seeds.count() == 1 && !grid.areGiven()) {
            session.reports().plotOverTimeByDefault();
        }
        validateOptions();
        if (seeds.count() > 1 || grid.areGiven()) {
            if (Catalog.runsOnlyItsScenario(entry) && parameters == null) {
                return runTrials(changed, seeds);
            } else if (grid.areGiven()) {
                throw new InvalidInputException("--constraint and --resume do not apply to the procedure of "
                        + entry.name() + "; for its scenario, "
                        + inputs.rewritten().as(Verb.SWEEP).advice());
            }
        }
        session.reports().require(() -> MetricRegistry.of(changed));
        Thresholds bounds = Thresholds.parse(inputs.thresholds(), MetricRegistry.of(changed));
        session.requireWatchable(changed);
        ClusterMemory memory = new ClusterMemory(changed);
        memory.require();
        EarlyWarnings.of(List.of(changed)).forEach(session::warn);
        memory.likelyCause().ifPresent(memoryCause);
        Path out = inputs.out();
        session.claimOutput(out);
        RunArtifacts artifacts = new RunArtifacts(
                out,
                session.startRecording(changed.name(), seeds.count()),
                inputs.assignments(),
                session.err(),
                session.reports());
        artifacts.mayOverwrite(session.isWatched());
        TerminalSession experiment = new TerminalSession(session, changed, parameters, seeds, artifacts, bounds);
        experiment.reportHeapCauseTo(memoryCause);
        Optional.ofNullable(inputs.parallel()).ifPresent(experiment::parallel);
        experiment.repeatedBy(seed -> CommandLines.withProtocols(repeat(seed)));
        try (Exports exports = inputs.export().parse(session, out, picture.files())) {
            exports.begin(changed, seeds.count());
            experiment.exportTo(exports);
            return run(entry, experiment, artifacts);
        }
    }

    private Seeds seeds(CatalogEntry entry, int defaultTrials) {
        return trials.seeds(
                inputs.seeds().orElse(null), ScenarioSource.seed(entry).orElse(1), defaultTrials);
    }

    private int runGrid(CatalogEntry entry) {
        if (picture.isRequested()) {
            throw new InvalidInputException("--picture draws one scenario; for the first, "
                    + inputs.rewritten().ofFirstCell().advice());
        }
        boolean skipsProcedure = !Catalog.runsOnlyItsScenario(entry)
                && inputs.assignments().stream().noneMatch(ExperimentParameters::isAssignment);
        Seeds seeds = seeds(entry, skipsProcedure ? Math.min(entry.trials(), MAX_SCENARIO_TRIALS) : entry.trials());
        if (skipsProcedure) {
            session.warn(
                    "lists and arms run only the scenario of " + entry.name()
                            + ", without the faults, runs and analysis that the experiment adds; for those, give each field one value");
        }
        return new GridRun(inputs, grid, session).seeds(seeds).run(this::shrinkIfRequested);
    }

    /** Runs a sweep of one cell that stops at a violation. The picture is of the first failure, or else of the last seed. */
    private int runTrials(Scenario scenario, Seeds seeds) {
        AlertLines alerts = new AlertLines(session);
        TrialSeries series = new TrialSeries(
                Objects.requireNonNullElse(inputs.out(), Path.of("")),
                (run, alert) -> alerts.print(alert, ", with seed " + run.seed()),
                this::repeat);
        // each round of --watch would add a copy of the earlier runs
        return new GridRun(inputs, grid, session)
                .seeds(seeds)
                .asTrials(series, !session.isWatched())
                .run(outcome -> {
                    Optional<FailedRun> failed = outcome.log().failed().stream().findFirst();
                    if (!session.isInterrupted()) {
                        picture.write(
                                scenario,
                                failed.map(FailedRun::seed).orElse(seeds.at(seeds.count() - 1)),
                                failed.map(FailedRun::violation).orElse(null),
                                session);
                    }
                    shrinkIfRequested(outcome);
                });
    }

    private void shrinkIfRequested(Outcome outcome) {
        if (shrink) {
            ShrinkSession.afterFailure(session, outcome);
        }
    }

    private Arguments repeat(long seed) {
        return Arguments.run(
                        inputs.scenarios().get(0),
                        inputs.assignments(),
                        seed,
                        inputs.entry().trials() > 1)
                .withEach("--measure", inputs.measures())
                .withEach("--threshold", inputs.thresholds());
    }

    private int run(CatalogEntry entry, TerminalSession experiment, RunArtifacts artifacts) {
        experiment.printHeading();
        try {
            entry.run(experiment);
        } catch (RuntimeException | Error e) {
            experiment.abort();
            throw e;
        }
        int exitCode = experiment.finish();
        experiment.writeReports();
        RunArtifacts.Shown shown = artifacts.shown();
        if (shown != null) {
            picture.write(shown.scenario(), shown.seed(), shown.violation(), session);
        }
        experiment.writeExports();
        if (shrink) {
            experiment.lastCapsule().ifPresent(capsule -> ShrinkSession.afterFailure(session, capsule));
        }
        return exitCode;
    }
}
