package dev.lockstep.cli.run;

import dev.lockstep.cli.HistoryOption;
import dev.lockstep.cli.JsonOption;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.cli.Notes;
import dev.lockstep.cli.OutputFolder;
import dev.lockstep.cli.PictureOption;
import dev.lockstep.cli.ReportOption;
import dev.lockstep.cli.ScenarioSource;
import dev.lockstep.cli.SeedOption;
import dev.lockstep.cli.ShrinkOption;
import dev.lockstep.cli.Terminal;
import dev.lockstep.cli.ThresholdOption;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.recording.Recorder;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.ExperimentParameters;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.threshold.Thresholds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lockstep run}. */
@Command(
        name = "run",
        description = "Runs a scenario in virtual time. The same scenario and seed give the same run, everywhere.%n",
        mixinStandardHelpOptions = true,
        versionProvider = Lockstep.Version.class,
        sortOptions = false,
        footer = {
            "",
            "If a check fails, the exit code is 1 and a capsule is written that replays the failure: into the folder",
            "of --out, else into the working folder."
        })
public final class RunCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Parameters(paramLabel = "SCENARIO", description = "A name out of 'lockstep list', or a YAML file.")
    private String scenario = "";

    @Mixin
    private final SeedOption seed = new SeedOption();

    @Option(
            names = "--trials",
            paramLabel = "N",
            description = "Runs N trials with the seeds from --seed on, up to the first in which a property is broken.")
    private @Nullable Integer trials;

    @Option(
            names = "--set",
            paramLabel = "PATH=VALUE",
            description = "Changes a field of the scenario, such as nodes=7, network.loss=0.01 or"
                    + " options.heartbeatInterval=50ms; items of lists go by number. An experiment's own parameters are"
                    + " fields of 'experiment', such as experiment.logs=EQUAL. May be repeated.")
    private List<String> assignments = new ArrayList<>();

    @Mixin
    private final ThresholdOption thresholds = new ThresholdOption();

    @Mixin
    private final JsonOption json = new JsonOption();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description =
                    "Keeps the result in DIR/run.json, and what clients asked for and got in DIR/history.jsonl and"
                            + " history.edn, for 'lockstep check' and others.")
    private @Nullable Path out;

    @Mixin
    private final ShrinkOption shrink = new ShrinkOption();

    @Mixin
    private final ReportOption report = new ReportOption();

    @Mixin
    private final PictureOption picture = new PictureOption();

    @Mixin
    private final HistoryOption history = new HistoryOption();

    public RunCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        CatalogEntry entry = ScenarioSource.find(scenario);
        Map<Boolean, List<String>> ofExperiment =
                assignments.stream().collect(Collectors.partitioningBy(ExperimentParameters::isAssignment));
        Scenario changed = ScenarioSource.changed(entry, ofExperiment.getOrDefault(false, List.of()));
        Record parameters = ExperimentParameters.changed(entry, ofExperiment.getOrDefault(true, List.of()));
        int count = trials == null ? entry.trials() : trials;
        if (count < 1) {
            throw new InvalidInputException("--trials " + count + " must be at least 1");
        }
        if (seed.value() > Long.MAX_VALUE - (count - 1)) {
            throw new InvalidInputException(
                    "--seed " + seed.value() + " must leave room for the seeds of " + count + " trials");
        }
        Thresholds bounds = Thresholds.parse(thresholds.texts(), MetricRegistry.of(changed));
        picture.requireRoom();
        if (out != null) {
            OutputFolder.prepare(out);
        }
        try (Recorder recorder = history.begin(terminal, changed.name(), count)) {
            RunKeeper keeper = new RunKeeper(out, recorder, assignments, terminal.err());
            TerminalSession session = new TerminalSession(
                    terminal, changed, parameters, seed.value(), count, json.isGiven(), keeper, bounds);
            int exitCode = carryOut(entry, session, parameters);
            RunKeeper.Shown shown = keeper.shown();
            if (shown != null) {
                picture.write(shown.scenario(), shown.seed(), shown.violation(), terminal, json.messages(terminal));
            }
            recorder.ended(exitCode, null);
            return exitCode;
        }
    }

    private int carryOut(CatalogEntry entry, TerminalSession session, @Nullable Record parameters) {
        if (!json.isGiven()) {
            terminal.out()
                    .println("seed " + seed.value() + "   scenario "
                            + session.scenario().name());
            Notes.print(List.of(session.scenario()), terminal.out());
            if (parameters != null) {
                terminal.out().println("experiment " + LockstepMapper.json().write(parameters));
            }
            terminal.out().flush();
        }
        entry.run(session);
        int exitCode = session.finish();
        report.write(session::page, json.messages(terminal));
        session.lastCapsule().ifPresent(capsule -> shrink.shrink(capsule, terminal, json.messages(terminal)));
        return exitCode;
    }
}
