package dev.lockstep.cli.study;

import dev.lockstep.cli.shared.CommandSession.SharedOption;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.ExperimentOptions;
import dev.lockstep.cli.shared.OptionValues;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.experiment.Setting;
import dev.lockstep.experiment.Setup;
import dev.lockstep.experiment.Verb;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.runner.CapacityTask;
import dev.lockstep.saturation.SaturationPlan;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepPlan;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code lockstep saturate}. */
@Command(
        name = "saturate",
        description = "Find the highest open-loop offered load at which a scenario meets its thresholds, and"
                + " report performance around that load.%n",
        footer = {
            "",
            "Examples:",
            "  lockstep saturate raft --duration 20s --threshold \"steady.p99 < 1s\"",
            "  lockstep saturate raft --set nodes=3,5 --duration 10s",
            "",
            "The search starts at the scenario's rate, and reports a rate that passes with every seed and one",
            "that fails with every seed. The exit code is 1 if a check fails (a capsule is written), or if no",
            "rate meets the thresholds for some seed."
        })
public final class SaturateCommand extends Subcommand {

    private final ExperimentOptions inputs = accept(Verb.CAPACITY)
            .describing(
                    Setting.THRESHOLD,
                    "A threshold to meet, such as 'steady.p99<100ms' (steady excludes the warm-up). \"succeeded >= 95%%\""
                            + " applies unless you set a threshold on succeeded or failed. Repeatable.")
            .describing(Setting.SEEDS, "Seeds, such as 1..10. Default: 1..5.")
            .describing(Setting.OUT, SearchRun.OUT_HELP);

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
    private final FitOption fitOption = new FitOption();

    public SaturateCommand(Terminal terminal) {
        super(terminal, SharedOption.SUMMARY, SharedOption.JSON, SharedOption.HISTORY, SharedOption.REPORT);
    }

    @Override
    protected int execute() {
        Seeds seeds = inputs.seeds().map(Seeds::parse).orElse(SaturationPlan.DEFAULT_SEEDS);
        if (inputs.hasSeveralCells()) {
            Setup setup = inputs.setup();
            return search(setup.prepare(seeds).plan(), setup.selection());
        }
        Scenario only = inputs.scenario(MetricRegistry::of);
        return search(
                new SweepPlan(ScenarioTree.of(only), List.of(), seeds, List.of(Cell.of(0, Map.of(), only)), 0),
                MetricSelection.of(only));
    }

    private int search(SweepPlan grid, MetricSelection shown) {
        if (grid.choice().experiment() != null) {
            throw new InvalidInputException("the parameters of an experiment do not apply to saturate, which runs only"
                    + " its scenario; " + inputs.rewritten().as(Verb.SWEEP).advice());
        }
        List<String> bounds = SaturationPlan.withSuccess(inputs.thresholds());
        double gap = OptionValues.fraction("--precision", precision);
        CapacityTask task = new CapacityTask(
                grid,
                shown,
                one -> requireDeliveryBound(new SaturationPlan(one, grid.seeds(), bounds, gap, most)),
                inputs.workers(),
                fitOption.wantsRange());
        return ExitCode.of(SearchRun.run(task, inputs.out(), session), session);
    }

    private SaturationPlan requireDeliveryBound(SaturationPlan plan) {
        plan.missingDeliveryBound().ifPresent(bound -> {
            throw new InvalidInputException(SaturationPlan.NEEDS_DELIVERY_BOUND + "; "
                    + inputs.rewritten().with(Setting.THRESHOLD.option(), bound).advice());
        });
        return plan;
    }
}
