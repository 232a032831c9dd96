package dev.lockstep.cli.study;

import dev.lockstep.cli.ExitCode;
import dev.lockstep.cli.Failures;
import dev.lockstep.cli.HistoryOption;
import dev.lockstep.cli.JsonOption;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.cli.Notes;
import dev.lockstep.cli.ProgressDisplay;
import dev.lockstep.cli.ReportOption;
import dev.lockstep.cli.SetOption;
import dev.lockstep.cli.Terminal;
import dev.lockstep.cli.Workers;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.recording.Recorder;
import dev.lockstep.report.SaturationPage;
import dev.lockstep.report.SaturationReport;
import dev.lockstep.report.UndecidedRuns;
import dev.lockstep.saturation.Saturation;
import dev.lockstep.saturation.SaturationFailedException;
import dev.lockstep.saturation.SaturationPlan;
import dev.lockstep.saturation.SaturationSearch;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepSink;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lockstep saturate}. */
@Command(
        name = "saturate",
        description =
                "Finds the highest rate of an open loop at which a scenario keeps its bounds, by search, and tells"
                        + " what it gives at loads around that rate.%n",
        mixinStandardHelpOptions = true,
        versionProvider = Lockstep.Version.class,
        sortOptions = false,
        footer = {
            "",
            "Exit code 1 if a check fails, or if no rate meets the bounds with some seed.",
            "",
            "Example:",
            "  lockstep saturate raft-across-regions --set faults=[] --set duration=20s --threshold 'steady.p99<1s'",
            "",
            "Each seed gives a rate of its own, and all of them the mean and its 95 %% interval. The search begins at",
            "the rate of the scenario. The exit code is 1 if a check fails in a run; then a capsule is written."
        })
public final class SaturateCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Parameters(paramLabel = "SCENARIO", description = "A name out of 'lockstep list', or a YAML file.")
    private String scenario = "";

    @Mixin
    private final SetOption changes = new SetOption();

    @Option(
            names = "--threshold",
            paramLabel = "BOUND",
            description = "What a rate must keep, such as 'steady.p99<100ms', which leaves the warm-up out."
                    + " 'succeeded>=95%%' is one of them unless another bound of succeeded or failed is given. May be"
                    + " repeated.")
    private List<String> thresholds = new ArrayList<>();

    @Option(
            names = "--seeds",
            paramLabel = "SEEDS",
            defaultValue = "1..5",
            description = "Such as 1..10; ${DEFAULT-VALUE} if not given.")
    private String seeds = "";

    @Option(
            names = "--precision",
            paramLabel = "SHARE",
            defaultValue = "2%",
            description = "How far the first rate that breaks a bound may be above the last one that keeps all, from"
                    + " 0.1%% to 50%%; 2%% if not given.")
    private String precision = "";

    @Option(
            names = "--most",
            paramLabel = "RATE",
            defaultValue = "1000000",
            description = "The search goes no higher, in operations per second; ${DEFAULT-VALUE} if not given.")
    private double most;

    @Mixin
    private Workers workers = new Workers();

    @Mixin
    private final JsonOption json = new JsonOption();

    @Mixin
    private final ReportOption report = new ReportOption();

    @Mixin
    private final HistoryOption history = new HistoryOption();

    public SaturateCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        SaturationPlan plan = plan();
        int runsAtOnce = workers.count();
        if (!json.isGiven()) {
            terminal.out().println("saturate   scenario " + plan.scenario().name());
            terminal.out().flush();
        }
        Notes.print(List.of(plan.scenario()), json.messages(terminal));
        try (Recorder recorder = history.begin(terminal, plan.scenario().name(), null)) {
            int exitCode = carryOut(plan, runsAtOnce, recorder);
            recorder.ended(exitCode, null);
            return exitCode;
        }
    }

    private int carryOut(SaturationPlan plan, int runsAtOnce, Recorder recorder) {
        try {
            UndecidedRuns undecided = new UndecidedRuns(recorder);
            Saturation result = search(plan, runsAtOnce, undecided);
            print(result, undecided);
            return result.seeds().stream().anyMatch(seed -> seed.keptRate() == null) ? ExitCode.FAILED : ExitCode.HELD;
        } catch (SaturationFailedException e) {
            return fail(e);
        }
    }

    private SaturationPlan plan() {
        Scenario changed = changes.changed(scenario);
        List<String> bounds = SaturationPlan.withSuccess(thresholds);
        return new SaturationPlan(changed, Seeds.parse(seeds), bounds, Shares.parse("--precision", precision), most);
    }

    private Saturation search(SaturationPlan plan, int runsAtOnce, SweepSink sink) {
        try (ProgressDisplay progress = ProgressDisplay.ofSweep(terminal, !json.isGiven())) {
            return new SaturationSearch(plan, runsAtOnce, progress, sink).run();
        }
    }

    private void print(Saturation result, UndecidedRuns undecided) {
        SaturationReport shown = new SaturationReport(result);
        if (json.isGiven()) {
            Map<String, @Nullable Object> object = new LinkedHashMap<>(shown.toJson());
            undecided.putInto(object);
            terminal.out().println(LockstepMapper.json().write(object));
        } else {
            shown.print(terminal.out());
            undecided.print(terminal.out());
        }
        terminal.out().flush();
        report.write(command -> undecided.on(SaturationPage.of(result, command)), json.messages(terminal));
    }

    private int fail(SaturationFailedException failure) {
        terminal.out().flush();
        PrintStream stream = json.messages(terminal);
        Path file = failure.capsule().write(Path.of(""));
        stream.println(failure.getMessage());
        stream.println(failure.capsule().violation().text());
        stream.println("A CHECK FAILED");
        Failures.printReplay(stream, file);
        stream.flush();
        return ExitCode.FAILED;
    }
}
