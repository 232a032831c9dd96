package dev.lockstep.cli.study;

import dev.lockstep.bench.Baseline;
import dev.lockstep.bench.BaselineRecorder;
import dev.lockstep.bench.BenchSuite;
import dev.lockstep.bench.GateChoice;
import dev.lockstep.bench.SavedBaseline;
import dev.lockstep.bench.Spawning;
import dev.lockstep.cli.CommandEntryPoint;
import dev.lockstep.cli.CommandSession.SharedOption;
import dev.lockstep.cli.ExitCode;
import dev.lockstep.cli.Subcommand;
import dev.lockstep.cli.Terminal;
import dev.lockstep.cost.Costs;
import dev.lockstep.report.BaselineSaveOutput;
import dev.lockstep.report.Summary;
import dev.lockstep.report.SweepOutput;
import dev.lockstep.runner.SweepTask;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepPlan;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code lockstep baseline save}. */
@Command(
        name = "save",
        description = "Run a benchmark suite without its long-running cases, and save the fingerprint and"
                + " metrics of each run.%n")
public final class BaselineSaveCommand extends Subcommand {

    @Parameters(
            paramLabel = "NAME",
            description = "A name in the run database, or a .json file. Replaces an existing baseline.")
    private String name = "";

    @Mixin
    private final SuiteSelection selection = new SuiteSelection();

    @Mixin
    private final GateOptions gate = new GateOptions();

    @Mixin
    private final RepeatOption repetition = new RepeatOption();

    public BaselineSaveCommand(Terminal terminal) {
        super(terminal, SharedOption.SUMMARY, SharedOption.HISTORY);
    }

    @Override
    protected int execute() {
        BaselineLocation place = BaselineLocation.of(name, session);
        place.requireWritable();
        int repeat = repetition.count(0);
        BenchSuite suite = selection.suite().withoutAlone();
        SweepExecution cases = selection.execution(suite);
        SweepExecution execution = cases.measuring(gate.selection(cases.plan()));

        GateChoice choice = gate.choice(execution.plan());

        BenchOutput bench = new BenchOutput(suite, execution, Spawning.measure(suite), selection::rerunArguments, null);
        BaselineRecorder recorder = new BaselineRecorder(execution.plan(), suite);
        SweepOutput output = new BaselineSaveOutput(bench, recorder, place.text(), (result, summary) -> {
            Costs costs = repeat == 0 ? null : measureCosts(result.plan(), repeat, summary);
            Baseline baseline = choice.forSaving(GateOptions.MEASURE, recorder.baseline(costs));
            place.save(new SavedBaseline(baseline, selection.origin().orElse(null)));
            return Optional.of(baseline);
        });
        SweepTask task = new SweepTask(execution, output).named(selection.name());
        return ExitCode.of(CommandEntryPoint.run(task, session), session);
    }

    private Costs measureCosts(SweepPlan plan, int repeat, Summary summary) {
        List<Scenario> scenarios = plan.cells().stream().map(Cell::scenario).toList();
        Costs costs = RepeatOption.measure(scenarios, plan.seeds().at(0), repeat, session);
        summary.footer(
                "costs",
                String.format(
                        Locale.ROOT,
                        "measured in %d JVMs; a step of the calibration load takes %.1f ns",
                        repeat,
                        costs.calibrationNanos()));
        return costs;
    }
}
