package dev.lockstep.cli.study;

import dev.lockstep.cli.CommandSession.SharedOption;
import dev.lockstep.cli.ExitCode;
import dev.lockstep.cli.OptionValues;
import dev.lockstep.cli.ProgressDisplay;
import dev.lockstep.cli.SetOption;
import dev.lockstep.cli.Subcommand;
import dev.lockstep.cli.Terminal;
import dev.lockstep.cli.Workers;
import dev.lockstep.recording.Recorder;
import dev.lockstep.report.CapacityFits;
import dev.lockstep.report.SaturationPage;
import dev.lockstep.report.SaturationReport;
import dev.lockstep.report.UndecidedRuns;
import dev.lockstep.saturation.CellCapacity;
import dev.lockstep.saturation.Saturation;
import dev.lockstep.saturation.SaturationFailedException;
import dev.lockstep.saturation.SaturationPlan;
import dev.lockstep.saturation.SaturationSearch;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepSink;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code lockstep saturate}. */
@Command(
        name = "saturate",
        description = "Find the highest open-loop offered load at which a scenario meets its thresholds, and"
                + " report performance around that load.%n",
        footer = {
            "",
            "Example:",
            "  lockstep saturate raft-across-regions --set faults=[] --set duration=20s \\",
            "      --threshold 'steady.p99<1s'",
            "",
            "The search starts at the scenario's rate and finds one rate per seed, reported as a mean with a",
            "95%% confidence interval. The exit code is 1 if a check fails (a capsule is written), or if no",
            "rate meets the thresholds for some seed."
        })
public final class SaturateCommand extends Subcommand {

    @Parameters(paramLabel = "SCENARIO", description = "A YAML file or a name from 'lockstep list experiments'.")
    private String scenario = "";

    @Mixin
    private final SetOption changes = new SetOption();

    @Option(
            names = {"--threshold", "--subject-to"},
            paramLabel = "BOUND",
            description = "A threshold to meet, such as 'steady.p99<100ms' (steady excludes the warm-up)."
                    + " 'succeeded>=95%%' applies unless you set a threshold on succeeded or failed. Repeatable.")
    private List<String> thresholds = new ArrayList<>();

    @Option(
            names = {"--seeds", "--seed"},
            paramLabel = "SEEDS",
            defaultValue = "1..5",
            description = "Seeds, such as 1..10. Default: ${DEFAULT-VALUE}.")
    private String seeds = "";

    @Option(
            names = "--precision",
            paramLabel = "FRACTION",
            defaultValue = "2%",
            description = "Maximum relative gap between the highest passing and lowest failing rate, from 0.1%% to"
                    + " 50%%. Default: 2%%.")
    private String precision = "";

    @Option(
            names = "--most",
            paramLabel = "RATE",
            defaultValue = "" + SaturationPlan.DEFAULT_MAX_RATE,
            description = "Upper limit of the search, in operations per second. Default: ${DEFAULT-VALUE}.")
    private double most;

    @Mixin
    private Workers workers = new Workers();

    @Mixin
    private final FitOption fitOption = new FitOption();

    public SaturateCommand(Terminal terminal) {
        super(terminal, SharedOption.SUMMARY, SharedOption.JSON, SharedOption.HISTORY, SharedOption.REPORT);
    }

    @Override
    protected int execute() {
        SaturationPlan plan = plan();
        int runsAtOnce = workers.count();
        session.status("saturate   scenario " + plan.scenario().name());
        session.studies(List.of(plan.scenario()));
        Cell cell = Cell.of(0, Map.of(), plan.scenario());
        CapacityFits fits = new CapacityFits(List.of(cell), List.of(), fitOption.wantsRange());
        fits.announcement(true).ifPresent(session.messages()::println);
        Recorder recorder = session.startRecording(plan.scenario().name(), null);
        try {
            UndecidedRuns undecided = new UndecidedRuns(recorder);
            Saturation result = search(plan, runsAtOnce, undecided);
            fits.searchAfter(
                    List.of(new CellCapacity(cell, result, null, 0)),
                    other -> new SaturationPlan(other, plan.seeds(), plan.bounds(), plan.precision(), plan.mostRate()),
                    runsAtOnce,
                    undecided);
            print(result, fits, undecided);
            for (CellCapacity other : fits.outcomes()) {
                if (other.failure() != null) {
                    return saveCapsule(other.failure());
                }
            }
            return result.seedsWithoutLoad() > 0 || !fits.sustainLoad() ? ExitCode.FAILED : ExitCode.HELD;
        } catch (SaturationFailedException e) {
            return fail(e);
        }
    }

    private SaturationPlan plan() {
        Scenario changed = changes.changed(scenario);
        List<String> bounds = SaturationPlan.withSuccess(thresholds);
        return new SaturationPlan(
                changed, Seeds.parse(seeds), bounds, OptionValues.fraction("--precision", precision), most);
    }

    private Saturation search(SaturationPlan plan, int runsAtOnce, SweepSink sink) {
        try (ProgressDisplay progress = ProgressDisplay.ofSweep(session)) {
            return new SaturationSearch(plan, runsAtOnce, progress, sink).run();
        }
    }

    private void print(Saturation result, CapacityFits fits, UndecidedRuns undecided) {
        SaturationReport shown = new SaturationReport(result);
        if (session.isJson()) {
            Map<String, @Nullable Object> object = new LinkedHashMap<>(shown.toJson());
            object.putAll(fits.fields());
            undecided.putInto(object);
            session.printJson(object);
            fits.failures().forEach(session.messages()::println);
        } else {
            session.printText(undecided.summary(shown.summary().with(fits.summary())), out -> {
                shown.print(out);
                undecided.print(out);
                fits.printVerdict(out);
            });
        }

        session.writeReport(command -> undecided.on(fits.on(SaturationPage.of(result, command))));
    }

    private int fail(SaturationFailedException failure) {

        PrintStream stream = session.messages();
        stream.println("A CHECK FAILED");
        stream.println(failure.getMessage());
        stream.println(failure.capsule().violation().text());
        return saveCapsule(failure);
    }

    private int saveCapsule(SaturationFailedException failure) {
        session.printReplay(failure.capsule().write(Path.of("")));

        return ExitCode.ofFailure(List.of(failure.capsule().violation()), session);
    }
}
