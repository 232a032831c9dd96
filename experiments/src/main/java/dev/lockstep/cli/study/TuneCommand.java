package dev.lockstep.cli.study;

import dev.lockstep.cli.ExitCode;
import dev.lockstep.cli.Failures;
import dev.lockstep.cli.HistoryOption;
import dev.lockstep.cli.Interruption;
import dev.lockstep.cli.JsonOption;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.cli.Notes;
import dev.lockstep.cli.ProgressDisplay;
import dev.lockstep.cli.ReportOption;
import dev.lockstep.cli.SetOption;
import dev.lockstep.cli.Terminal;
import dev.lockstep.cli.Workers;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.history.HistoryStore;
import dev.lockstep.recording.Recorder;
import dev.lockstep.report.TuningPage;
import dev.lockstep.report.TuningReport;
import dev.lockstep.report.UndecidedRuns;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.Capsule;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepFailedException;
import dev.lockstep.tuning.Parameter;
import dev.lockstep.tuning.Setting;
import dev.lockstep.tuning.Tuner;
import dev.lockstep.tuning.Tuning;
import dev.lockstep.tuning.TuningPlan;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lockstep tune}. */
@Command(
        name = "tune",
        description =
                "Searches for a better setting of a scenario, one parameter at a time. A step is kept only if it gains"
                        + " enough, chance is no good explanation for it, and all bounds are kept.%n",
        mixinStandardHelpOptions = true,
        versionProvider = Lockstep.Version.class,
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  lockstep tune my-raft.yaml --maximize throughput",
            "  lockstep tune my-raft.yaml --minimize latency.p99 --over options.replication.batchDelay=0s..20ms",
            "  lockstep tune my-raft.yaml --maximize saturation --subject-to 'steady.p99<50ms'",
            "",
            "Steps are compared in pairs of runs with the same seed. What was found is measured again with seeds that"
                    + " the",
            "search has not seen. The exit code is 1 if no setting keeps the bounds, or a check fails in a run."
        })
public final class TuneCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Parameters(paramLabel = "SCENARIO", description = "A name out of 'lockstep list', or a YAML file.")
    private String scenario = "";

    @ArgGroup(exclusive = true, multiplicity = "1")
    private GoalOption goal = new GoalOption();

    @Option(
            names = "--subject-to",
            paramLabel = "BOUND",
            description = "What every run must keep, such as 'latency.p99<50ms', as in the thresholds of 'lockstep"
                    + " run'. If the scenario does not keep it, the search sees to that first. May be repeated.")
    private List<String> bounds = new ArrayList<>();

    @Option(
            names = "--over",
            paramLabel = "PATH=VALUES",
            description =
                    "A field that may be changed: low..high for whole numbers and durations, or a list a,b,c. May be"
                            + " repeated; if not given, the options that the protocol thinks worth a try.")
    private List<String> over = new ArrayList<>();

    @Option(
            names = "--gain",
            paramLabel = "SHARE",
            defaultValue = "5%",
            description = "What a step must gain to be kept; 5%% if not given.")
    private String gain = "";

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            defaultValue = "5m",
            description = "Time on the wall after which the search ends; ${DEFAULT-VALUE} if not given.")
    private String budget = "";

    @Option(
            names = "--seeds",
            paramLabel = "SEEDS",
            defaultValue = "1..5",
            description = "The seeds of each setting, at least two; ${DEFAULT-VALUE} if not given.")
    private String seeds = "";

    @Mixin
    private final SetOption changes = new SetOption();

    @Mixin
    private Workers workers = new Workers();

    @Mixin
    private final ReportOption report = new ReportOption();

    @Mixin
    private final HistoryOption history = new HistoryOption();

    @Mixin
    private final JsonOption json = new JsonOption();

    public TuneCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        TuningPlan plan = plan();
        int runsAtOnce = workers.count();
        if (!json.isGiven()) {
            terminal.out()
                    .println("tune   scenario " + plan.scenario().name() + "   seeds "
                            + plan.seeds().text());
            terminal.out().flush();
        }
        Notes.print(List.of(plan.scenario()), json.messages(terminal));
        Setting known = known(plan);
        try (Recorder recorder = history.begin(terminal, plan.scenario().name(), null)) {
            return carryOut(plan, known, runsAtOnce, recorder);
        } catch (SweepFailedException e) {
            return Failures.defect(e, terminal);
        }
    }

    /** Searches and reports; Ctrl-C ends the search, and the process waits for what was found until then. */
    private int carryOut(TuningPlan plan, Setting known, int runsAtOnce, Recorder recorder) {
        try (ProgressDisplay progress = ProgressDisplay.ofSweep(terminal, !json.isGiven())) {
            UndecidedRuns undecided = new UndecidedRuns(recorder);
            Tuner tuner = new Tuner(plan, runsAtOnce, progress, undecided).tryingFirst(known);
            try (Interruption interruption = new Interruption(tuner::stop)) {
                Tuning tuning = tuner.run();
                progress.close();
                int exitCode = report(tuning, undecided);
                recorder.ended(exitCode, null);
                return exitCode;
            }
        }
    }

    /** The best setting that the history has of this scenario; one that cannot be opened keeps nobody from searching. */
    private Setting known(TuningPlan plan) {
        if (history.hasStore()) {
            try (HistoryStore store = history.open(terminal)) {
                KnownSetting known = KnownSetting.find(store, plan);
                if (known != null) {
                    json.messages(terminal).println(known.text(plan));
                    return known.setting();
                }
            } catch (InvalidInputException e) {
                terminal.err().println("lockstep: " + e.getMessage());
            }
        }
        return new Setting(Map.of());
    }

    private TuningPlan plan() {
        Scenario changed = changes.changed(scenario);
        List<String> parameters = over.isEmpty() ? usual(changed) : over;
        return new TuningPlan(
                changed,
                goal.of(changed),
                bounds,
                parameters.stream().map(text -> Parameter.parse(text, changed)).toList(),
                Seeds.parse(seeds),
                Shares.parse("--gain", gain),
                budget());
    }

    private static List<String> usual(Scenario scenario) {
        return Protocols.named(scenario.protocol()).tunables().stream()
                .map(tunable -> "options." + tunable.option() + "=" + tunable.values())
                .toList();
    }

    private Duration budget() {
        try {
            return DurationText.parse(budget);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException("--budget " + budget + ": " + e.getMessage(), e);
        }
    }

    private int report(Tuning tuning, UndecidedRuns undecided) {
        TuningReport text = new TuningReport(tuning);
        if (json.isGiven()) {
            Map<String, Object> object = new LinkedHashMap<>(text.toJson());
            undecided.putInto(object);
            terminal.out().println(LockstepMapper.json().write(object));
        } else {
            text.print(terminal.out());
            undecided.print(terminal.out());
        }
        terminal.out().flush();
        report.write(command -> undecided.on(TuningPage.of(tuning, command)), json.messages(terminal));
        printFailures(tuning.failures());
        if (tuning.ending() == Tuning.Ending.INTERRUPTED) {
            return ExitCode.INTERRUPTED;
        }
        return tuning.failures().isEmpty() && tuning.keepsBounds() ? ExitCode.HELD : ExitCode.FAILED;
    }

    private void printFailures(List<Capsule> failures) {
        PrintStream stream = json.messages(terminal);
        for (Capsule capsule : failures) {
            stream.println("seed " + capsule.seed() + ": " + capsule.violation().text());
        }
        if (!failures.isEmpty()) {
            Path file = failures.get(0).write(Path.of(""));
            stream.println("A CHECK FAILED in " + failures.size() + " runs");
            Failures.printReplay(stream, file);
        }
        stream.flush();
    }
}
