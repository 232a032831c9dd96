package dev.lockstep.cli.study;

import dev.lockstep.bench.BenchSuite;
import dev.lockstep.bench.Spawning;
import dev.lockstep.cli.shared.CommandSession.SharedOption;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.ExperimentOptions;
import dev.lockstep.cli.shared.OptionValues;
import dev.lockstep.cli.shared.ScenarioSource;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.experiment.Setting;
import dev.lockstep.experiment.Verb;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.study.suite.SuiteTable;
import dev.lockstep.sweep.SweepExecution;
import java.nio.file.Path;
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

    private static final List<Setting> OF_RUNS =
            List.of(Setting.MEASURE, Setting.THRESHOLD, Setting.OUT, Setting.PLOT, Setting.EXPORT);

    @Mixin
    private final SuiteSelection selection = new SuiteSelection();

    private final ExperimentOptions inputs = accept(Verb.BENCH)
            .applyingWith(this::apply)
            .describing(
                    Setting.SEEDS,
                    "Seeds per case, such as 1..10. Long-running cases use only the first. Default: 1..3.")
            .describing(Setting.MEASURE, "A metric to show for each case. Repeatable.");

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
            return growth.run(session, selection.protocols(), inputs.assignments(), selection.isQuick());
        }
        if (csv != null) {
            OptionValues.requireWritable(csv);
        }
        BenchSuite suite = selection.suite(inputs.assignments());
        if (list) {
            return list(suite);
        }
        SweepExecution cases = selection.execution(suite, inputs);
        MetricSelection metrics = inputs.selection(inputs.measures(), cases.plan()::metrics);
        SweepExecution execution = cases.measuring(metrics);
        metrics.names().forEach(name -> execution.plan().metrics().require("--measure", name));
        CaseRuns runs = new CaseRuns(execution, inputs.thresholds(), inputs, session);

        BenchOutput output = new BenchOutput(
                suite,
                execution,
                Spawning.measure(suite),
                (name, more) -> selection.rerunArguments(name, inputs, more),
                csv,
                metrics.names());
        return runs.run(output, selection.name());
    }

    private int list(BenchSuite suite) {
        for (Setting setting : OF_RUNS) {
            if (inputs.isGiven(setting)) {
                throw new InvalidInputException(
                        setting.option() + " cannot be combined with --list, which runs nothing; "
                                + inputs.rewritten().removing("--list").advice());
            }
        }
        session.reports().firstOfTable().ifPresent(option -> {
            throw new InvalidInputException(option + " cannot be combined with --list, which runs nothing; "
                    + inputs.rewritten().removing("--list").advice());
        });
        SuiteTable cases = new SuiteTable(suite);
        session.print(cases::toJson, cases::print);
        return ExitCode.HELD;
    }

    private void apply(List<String> assignments) {
        if (growth.isEnabled()) {
            String protocol = selection.protocols().stream().findFirst().orElse("raft");
            ScenarioSource.changed(ScenarioSource.find(protocol), assignments);
        } else {
            selection.suite(assignments).arms();
        }
    }
}
