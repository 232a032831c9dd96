package dev.lockstep.cli.study;

import dev.lockstep.bench.Baseline;
import dev.lockstep.bench.GateChoice;
import dev.lockstep.cli.shared.CommandSession.SharedOption;
import dev.lockstep.cli.shared.ExperimentOptions;
import dev.lockstep.cli.shared.OptionValues;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.cli.study.ComparedCases.Selected;
import dev.lockstep.cost.CostComparison;
import dev.lockstep.cost.Costs;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.experiment.Setting;
import dev.lockstep.experiment.Verb;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.study.baseline.BaselineOutput;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepResult;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code lockstep baseline compare}. */
@Command(
        name = "compare",
        description =
                "Rerun the suite or scenario and the seeds of a baseline, and report changed runs and regressed metrics.%n",
        footer = {
            "",
            "Simulation is deterministic, so any difference in events is a change in behaviour. A gated metric",
            "regresses if it worsens by more than the tolerance and its 95%% confidence interval across seeds",
            "is on the worse side. A missing metric, or a change in one without a registered direction, also",
            "counts. The result is undecided, with exit code 4, if the mean is worse but the seeds disagree,",
            "or if the interval reaches beyond twice the tolerance.",
            "",
            "CPU time per event is noisy. It regresses if the median across JVMs worsens by more than the",
            "tolerance, and both the Mann-Whitney test and the bootstrap find the change significant.",
            "",
            "The exit code is 1 on a regression or a failed check, if a threshold is crossed, if a gated metric",
            "of a changed run cannot be compared, or if a case of the baseline is missing, unless the command",
            "selects a subset of them."
        })
public final class BaselineCompareCommand extends Subcommand {

    private static final Pattern OPERATOR = Pattern.compile("[<>=\u2264\u2265]");

    @Parameters(
            index = "0",
            paramLabel = "NAME",
            description = "The name or .json file of a baseline from 'lockstep baseline save'.")
    private String name = "";

    @Option(
            names = "--tolerance",
            paramLabel = "FRACTION",
            description = "Tolerated regression of a metric or of the CPU time per event. Default: 5%%.")
    private @Nullable String tolerance;

    @Option(
            names = "--suite",
            paramLabel = "FILE",
            description =
                    "Take the scenarios from this suite. Default: the file from which the baseline was saved, or else its stored copy.")
    private @Nullable String suite;

    private final ExperimentOptions inputs = accept(Verb.BASELINE)
            .describing(
                    Setting.SCENARIO,
                    "The scenario to run, with only the overrides of this command. Default: the baseline's suite or"
                            + " scenario, with the overrides of 'baseline save' and then those of this command.")
            .describing(Setting.SEEDS, "The seeds of the baseline, which are also the default.")
            .describing(Setting.MEASURE, GateOptions.MEASURE_HELP)
            .describing(
                    Setting.THRESHOLD,
                    "A threshold that every run must meet, such as \"latency.p99 < 50ms\". Repeatable. Without an"
                            + " operator, as in 5%%, it means --tolerance.")
            // the baseline decides which texts are lists
            .applyingWith(assignments -> {});

    @Mixin
    private final GateOptions gate = new GateOptions();

    @Mixin
    private final RepeatOption repetition = new RepeatOption();

    public BaselineCompareCommand(Terminal terminal) {
        super(terminal, SharedOption.SUMMARY, SharedOption.JSON, SharedOption.HISTORY, SharedOption.REPORT);
    }

    @Override
    protected int execute() {
        double allowed = tolerance();
        Selected compared = select();
        Baseline baseline = compared.baseline();
        int repeat = repeat(baseline.costs());
        if (repeat > 0 && !compared.hasSameCases()) {
            throw new InvalidInputException(
                    "--repeat must be 0, as the CPU measurements of " + name + " include cases that "
                            + Objects.requireNonNullElse(compared.source(), "--set") + " edits or removes");
        }
        SweepExecution cases = compared.execution();
        SweepExecution execution = cases.measuring(session.reports()
                .recording(
                        baseline.metricsToCompare(gate.selection(inputs.measures(), cases.plan())),
                        cases.plan()::metrics));
        GateChoice choice = gate.choice(inputs.measures(), execution);
        choice.withoutValues(baseline).ifPresent(missing -> {
            throw new InvalidInputException(
                    GateOptions.MEASURE + " must name metrics with values, but " + name + " has " + missing);
        });
        BaselineOutput output = new BaselineOutput(
                        baseline,
                        compared.changes(),
                        compared.comparison(choice.applyTo(baseline), allowed),
                        execution,
                        result -> compareCosts(baseline.costs(), result, repeat, allowed))
                .ofSuite(compared.source(), compared.choice(), compared.isSubset());
        List<String> bounds =
                inputs.thresholds().stream().filter(OPERATOR.asPredicate()).toList();
        CaseRuns runs = new CaseRuns(execution, bounds, inputs, session);
        Optional.ofNullable(compared.choice()).ifPresent(session::printSetUp);
        return runs.run(output, name);
    }

    private double tolerance() {
        List<String> given = Stream.concat(
                        Stream.ofNullable(tolerance),
                        inputs.thresholds().stream()
                                .filter(OPERATOR.asPredicate().negate()))
                .toList();
        if (given.size() > 1) {
            throw new InvalidInputException("--tolerance must be given once, but is " + String.join(" and ", given)
                    + "; a --threshold without an operator is a tolerance too");
        }
        return OptionValues.fraction("--tolerance", given.isEmpty() ? "5%" : given.get(0));
    }

    private Selected select() {
        boolean hasScenario = !inputs.scenarios().isEmpty();
        if (hasScenario && suite != null) {
            throw new InvalidInputException("--suite cannot be combined with SCENARIO, which replaces the suite");
        }
        ComparedCases cases = new ComparedCases(BaselineLocation.of(name, session), inputs);
        if (suite != null) {
            return cases.ofSuite(suite);
        }
        return hasScenario ? cases.ofScenario() : cases.original();
    }

    private int repeat(@Nullable Costs before) {
        int count = repetition.count(before == null ? 0 : before.processes().size());
        if (before == null && count > 0) {
            throw new InvalidInputException("--repeat " + count + " must be 0, as " + name
                    + " has no CPU measurements to compare with: save it with --repeat first");
        }
        return count;
    }

    /** Measures the CPU costs of the scenarios with the first seed, in {@code repeat} JVMs, if all runs completed. */
    private Optional<CostComparison> compareCosts(
            @Nullable Costs before, SweepResult result, int repeat, double tolerance) {
        if (before == null || repeat == 0 || !result.isComplete()) {
            return Optional.empty();
        }
        SweepPlan plan = result.plan();
        List<Scenario> scenarios = plan.cells().stream().map(Cell::scenario).toList();
        Costs now = RepeatOption.measure(scenarios, plan.seeds().at(0), repeat, session);
        return Optional.of(CostComparison.of(before, now, tolerance));
    }
}
