package dev.lockstep.cli.study;

import dev.lockstep.bottleneck.BottleneckAnalysis;
import dev.lockstep.cli.shared.CommandSession.SharedOption;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.ExperimentOptions;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.experiment.Setting;
import dev.lockstep.experiment.Verb;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.runner.DiagnosisTask;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Seeds;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;

/** Implements {@code lockstep diagnose}. */
@Command(
        name = "diagnose",
        description = "Find the bottleneck of a scenario: identify candidates, simulate a remedy for each, and"
                + " report the improvement.%n",
        footer = {
            "",
            "Example:",
            "  lockstep diagnose my-raft.yaml --maximize throughput",
            "",
            "Tries configuration changes and what-if scenarios (a CPU, NIC or disk twice as fast) with the",
            "same seeds and random numbers as the original. The default goal is higher throughput for",
            "closed-loop or overloaded workloads, and lower latency.p99 otherwise. The exit code is 1 if a",
            "check fails in the unchanged scenario, or any run violates safety."
        })
public final class DiagnoseCommand extends Subcommand {

    private final ExperimentOptions inputs = accept(Verb.DIAGNOSE)
            .describing(Setting.SEEDS, "Seeds per change, at least two. Default: 1..5, or 1..20 with regions.")
            .describing(Setting.OUT, SearchRun.OUT_HELP);

    @ArgGroup(exclusive = true)
    private @Nullable GoalOption goal;

    public DiagnoseCommand(Terminal terminal) {
        super(terminal, SharedOption.SUMMARY, SharedOption.JSON, SharedOption.HISTORY, SharedOption.REPORT);
    }

    @Override
    protected int execute() {
        Scenario given = inputs.scenario(MetricRegistry::of);
        Scenario changed = goal == null ? given : goal.measuredIn(given);
        Seeds chosen = inputs.seeds()
                .map(Seeds::parse)
                .orElseGet(() -> Seeds.range(1, BottleneckAnalysis.defaultSeeds(changed)));
        DiagnosisTask task =
                new DiagnosisTask(changed, chosen, goal == null ? null : goal.of(changed), inputs.workers());
        return ExitCode.of(SearchRun.run(task, inputs.out(), session), session);
    }
}
