package dev.lockstep.cli.study;

import dev.lockstep.bench.BenchSuite;
import dev.lockstep.bench.Spawning;
import dev.lockstep.cli.CommandEntryPoint;
import dev.lockstep.cli.CommandSession.SharedOption;
import dev.lockstep.cli.ExitCode;
import dev.lockstep.cli.OptionValues;
import dev.lockstep.cli.SetOption;
import dev.lockstep.cli.Subcommand;
import dev.lockstep.cli.Terminal;
import dev.lockstep.report.SuiteTable;
import dev.lockstep.runner.SweepTask;
import dev.lockstep.sweep.SweepExecution;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code lockstep bench}. */
@Command(
        name = "bench",
        description = "Run a benchmark suite and grade each case: target, acceptable, critical or missed.%n",
        footer = {
            "",
            "Examples:",
            "  lockstep bench --list",
            "  lockstep bench --quick --category latency --category faults",
            "  lockstep bench --case raft-sustained",
            "  lockstep bench --growth --protocol swim --condition partitioned",
            "",
            "--quick takes less than a minute on two cores. The full suite adds long-running cases, run",
            "sequentially: about half an hour of CPU time, mostly for those that simulate a day. For the",
            "format of a custom suite, see dev/lockstep/bench/standard-suite.yaml.",
            "",
            "--growth --quick runs only calm, loaded, mass-partition and mass-crash, on in-order links.",
            "",
            "The exit code is 1 if a case misses its critical threshold, a check fails, or --growth flags a row."
        })
public final class BenchCommand extends Subcommand {

    @Mixin
    private final SuiteSelection selection = new SuiteSelection();

    @Mixin
    private final SetOption changes = new SetOption();

    @Option(
            names = "--csv",
            paramLabel = "FILE",
            description = "Write a CSV file with one row per metric and its thresholds.")
    private @Nullable Path csv;

    @Option(names = "--list", description = "List the cases without running them.")
    private boolean list;

    @Mixin
    private final GrowthOptions growth = new GrowthOptions();

    public BenchCommand(Terminal terminal) {
        super(terminal, SharedOption.SUMMARY, SharedOption.JSON, SharedOption.HISTORY, SharedOption.REPORT);
    }

    @Override
    protected int execute() {
        growth.validate(session);
        if (growth.isEnabled()) {
            return growth.run(session, selection.protocols(), changes.assignments(), selection.isQuick());
        }
        if (csv != null) {
            OptionValues.requireWritable(csv);
        }
        BenchSuite suite = selection.suite().with(changes.assignments());
        if (list) {
            SuiteTable cases = new SuiteTable(suite);
            session.print(cases::toJson, cases::print);
            return ExitCode.HELD;
        }
        SweepExecution execution = selection.execution(suite);

        BenchOutput output = new BenchOutput(suite, execution, Spawning.measure(suite), this::rerunArguments, csv);
        SweepTask task = new SweepTask(execution, output).named(selection.name());
        return ExitCode.of(CommandEntryPoint.run(task, session), session);
    }

    private List<String> rerunArguments(String name, List<String> assignments) {
        List<String> all = new ArrayList<>(changes.assignments());
        all.addAll(assignments);
        return selection.rerunArguments(name, all);
    }
}
