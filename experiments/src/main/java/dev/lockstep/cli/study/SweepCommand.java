package dev.lockstep.cli.study;

import dev.lockstep.cli.CommandLines;
import dev.lockstep.cli.Failures;
import dev.lockstep.cli.HistoryOption;
import dev.lockstep.cli.JsonOption;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.cli.OutputFolder;
import dev.lockstep.cli.ReportOption;
import dev.lockstep.cli.ShrinkOption;
import dev.lockstep.cli.Terminal;
import dev.lockstep.cli.ThresholdOption;
import dev.lockstep.cli.Workers;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.sweep.InvalidSweepException;
import dev.lockstep.sweep.Mistakes;
import dev.lockstep.sweep.RunPlace;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.Shard;
import dev.lockstep.sweep.Sweep;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepFailedException;
import dev.lockstep.sweep.SweepFolder;
import dev.lockstep.sweep.SweepParameter;
import dev.lockstep.threshold.Thresholds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lockstep sweep}. */
@Command(
        name = "sweep",
        description =
                "Runs combinations of parameters, each with the same seeds, and tells mean and 95 %% interval of each"
                        + " cell. The results are the same for any number of workers.%n",
        mixinStandardHelpOptions = true,
        versionProvider = Lockstep.Version.class,
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  lockstep sweep raft-across-regions --set nodes=3,5,7 --set network.loss=0,0.01 --seeds 1..10",
            "  lockstep sweep raft-across-regions --set nodes=3..9 --set network.loss=0..0.1 --design sobol --cells 40",
            "  lockstep sweep study.yaml --out study",
            "",
            "If a check fails in a run, the sweep goes on, the exit code is 1, and a capsule is written that replays",
            "the failure: into DIR/capsules, else into the working folder. Ctrl-C ends a sweep: the runs so far are",
            "kept, the exit code is 130."
        })
public final class SweepCommand implements Callable<Integer> {

    /** More runs than this take hours or days, and are not always meant. */
    private static final int MOST_RUNS = 1_000_000;

    private final Terminal terminal;

    @Parameters(
            paramLabel = "SCENARIO",
            description = "A name out of 'lockstep list', or a YAML file: of a scenario, or of a whole sweep, whose"
                    + " fields the options replace.")
    private String scenario = "";

    /** The one that is swept, which the file of a sweep may name. */
    private String nameOfScenario = "";

    @Option(
            names = "--set",
            paramLabel = "PATH=V1,V2",
            description =
                    "The values of a field of the scenario, such as nodes=3,5,7 or network.loss='0..0.2 step 0.05'; a"
                            + " single one holds for all cells. Commas inside [], {} or quotes belong to a value. An"
                            + " experiment's own parameters are fields of 'experiment'. May be repeated; the last one"
                            + " varies fastest.")
    private List<String> axes = new ArrayList<>();

    @Mixin
    private final DesignOptions design = new DesignOptions();

    @Option(
            names = "--seeds",
            paramLabel = "SEEDS",
            description = "The seeds of each cell, such as 1..50, 7, or 1,5,9..12; 1..10 if not given.")
    private @Nullable String seeds;

    @Mixin
    private Workers workers = new Workers();

    @Mixin
    private final PlaceOption place = new PlaceOption();

    @Option(names = "--yes", description = "Runs the sweep even if it has more than a million runs.")
    private boolean isManyWanted;

    @Option(
            names = "--measure",
            paramLabel = "NAME",
            description = "A column of the table, in place of throughput and latency. May be repeated.")
    private List<String> measures = new ArrayList<>();

    @Mixin
    private final AnalysisOptions analysis = new AnalysisOptions();

    @Mixin
    private final ThresholdOption thresholds = new ThresholdOption();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Keeps every run in DIR: runs.csv, runs.jsonl, cells.csv, sweep.json and timing.csv.")
    private @Nullable Path out;

    @Option(
            names = "--shard",
            paramLabel = "i/N",
            description = "Carries out one of N parts of the sweep, such as 1/4, so that others can be carried out"
                    + " elsewhere; 'lockstep merge' puts them together.")
    private @Nullable String shard;

    @Option(
            names = "--resume",
            description =
                    "Goes on with the sweep in the folder of --out, whatever has ended it, and repeats no run that has"
                            + " ended; begins if there is none.")
    private boolean isResumed;

    @Mixin
    private final JsonOption json = new JsonOption();

    @Mixin
    private final HistoryOption history = new HistoryOption();

    @Mixin
    private final ShrinkOption shrink = new ShrinkOption();

    @Mixin
    private final ReportOption report = new ReportOption();

    public SweepCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        SweepExecution here = prepare();
        if (out != null) {
            OutputFolder.prepare(out);
        }
        try (RunPlace elsewhere = place.open()) {
            return carryOut(elsewhere == null ? here : here.on(elsewhere));
        }
    }

    private int carryOut(SweepExecution execution) {
        try {
            Thresholds bounds =
                    Thresholds.parse(thresholds.texts(), execution.plan().metrics());
            return new SweepSession(
                            terminal, execution, analysis.output(execution, measures), bounds, json.isGiven(), out)
                    .reportingTo(report)
                    .resuming(isResumed)
                    .shrinking(shrink)
                    .run(history.begin(
                            terminal, execution.plan().name(), execution.plan().runs()));
        } catch (SweepFailedException e) {
            if (e.getCause() instanceof InvalidInputException refused) {
                // what an experiment finds when it runs
                throw refused;
            }
            int exitCode = Failures.defect(e, terminal);
            String command = CommandLines.run(nameOfScenario, e.cell().assignments(), e.seed());
            terminal.err().println("the run alone: " + command);
            return exitCode;
        }
    }

    /** Looks at everything before it complains, so that nobody has to try again for each mistake. */
    private SweepExecution prepare() {
        Mistakes problems = new Mistakes();
        Optional<SweepSource> source = problems.attempt(() -> SweepSource.find(scenario));
        Optional<SweepFile> file = source.map(SweepSource::file);
        List<SweepParameter> given = new ArrayList<>();
        axes.forEach(axis -> problems.attempt(() -> SweepParameter.parse(axis)).ifPresent(given::add));
        String seedsText =
                seeds != null ? seeds : file.map(SweepFile::seedsText).orElse("1..10");
        Optional<Seeds> wanted = problems.attempt(() -> Seeds.parse(seedsText));
        Path folder = out;
        String part = shard;
        if (folder == null && part != null) {
            problems.add("--shard " + part + " must come with --out DIR, where its runs are kept to be merged");
        }
        if (folder == null && isResumed) {
            problems.add("--resume must come with --out DIR, the folder of the sweep to go on with");
        } else if (folder != null && !isResumed) {
            problems.attempt(() -> SweepFolder.requireFree(folder));
        }
        if (source.isEmpty()) {
            throw problems.exception();
        }
        nameOfScenario = source.get().name();
        file.ifPresent(this::complete);
        Sweep sweep = Sweep.of(source.get().tree());
        file.ifPresent(sweepFile -> sweepFile.parsedParameters().stream()
                .filter(parameter ->
                        given.stream().noneMatch(other -> other.path().equals(parameter.path())))
                .forEach(sweep::parameter));
        given.forEach(sweep::parameter);
        Optional.ofNullable(source.get().experiment()).ifPresent(sweep::experiment);
        problems.attempt(() -> design.addTo(sweep, file));
        wanted.ifPresent(sweep::seeds);
        analysis.addTo(sweep);
        if (part != null) {
            problems.attempt(() -> sweep.shard(Shard.parse(part)));
        }
        problems.attempt(() -> sweep.parallel(workers.count()));
        try {
            SweepExecution execution = sweep.prepare();
            problems.addAll(SweepMeasures.unknown(measures, execution));
            problems.addAll(
                    Thresholds.problems(thresholds.texts(), execution.plan().metrics()));
            analysis.check(execution, measures, out, problems);
            int runs = execution.plan().runs();
            if (runs > MOST_RUNS && !isManyWanted) {
                problems.add(String.format(
                        Locale.ROOT,
                        "the sweep has %,d runs, which is more than %,d: with --yes they are run",
                        runs,
                        MOST_RUNS));
            }
            if (folder != null && isResumed) {
                problems.attempt(() -> SweepFolder.requireSame(folder, execution.plan()));
            }
            if (problems.isEmpty()) {
                return execution;
            }
        } catch (InvalidSweepException e) {
            problems.addAll(e.problems());
            problems.addAll(SweepMeasures.unknown(measures, source.get().tree(), axes));
        }
        throw problems.exception();
    }

    /** Takes from the file of a sweep what no option says. */
    private void complete(SweepFile file) {
        if (measures.isEmpty()) {
            measures.addAll(file.measures());
        }
        if (thresholds.texts().isEmpty()) {
            thresholds.texts().addAll(file.thresholds());
        }
    }
}
