package dev.lockstep.cli.study;

import dev.lockstep.bench.Baseline;
import dev.lockstep.bench.BaselineComparison;
import dev.lockstep.bench.BaselineRecorder;
import dev.lockstep.bench.BaselineSeeds;
import dev.lockstep.bench.BenchSuite;
import dev.lockstep.bench.FileOrigin;
import dev.lockstep.bench.GateChoice;
import dev.lockstep.bench.SavedBaseline;
import dev.lockstep.bench.ScenarioOrigin;
import dev.lockstep.bench.Spawning;
import dev.lockstep.cli.shared.CommandSession.SharedOption;
import dev.lockstep.cli.shared.ExperimentOptions;
import dev.lockstep.cli.shared.RewrittenCommand;
import dev.lockstep.cli.shared.ScenarioSource;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.cost.Costs;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.experiment.Setting;
import dev.lockstep.experiment.Verb;
import dev.lockstep.results.Summary;
import dev.lockstep.scenario.Catalog;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.Arguments;
import dev.lockstep.study.SweepOutput;
import dev.lockstep.study.baseline.BaselineSaveOutput;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepPlan;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code lockstep baseline save}. */
@Command(
        name = "save",
        description =
                "Run a scenario, or a benchmark suite without its long-running cases, and save the fingerprint and"
                        + " metrics of each run.%n")
public final class BaselineSaveCommand extends Subcommand {

    @Parameters(
            index = "0",
            paramLabel = "NAME",
            description = "A name in the run database, or a .json file. Replaces an existing baseline.")
    private String name = "";

    private final ExperimentOptions inputs = accept(Verb.BASELINE)
            .applyingWith(this::apply)
            .describing(
                    Setting.SCENARIO,
                    "A YAML file, a protocol, or a name from 'lockstep list experiments'. Default: a suite.")
            .describing(
                    Setting.SEEDS,
                    "Seeds per case, such as 1..10. Default: as many as the gated metrics need, from 3 to 100.")
            .describing(Setting.MEASURE, GateOptions.MEASURE_HELP)
            .describing(
                    Setting.THRESHOLD,
                    "A threshold that every run must meet, such as \"latency.p99 < 50ms\". If it is crossed, nothing is"
                            + " saved, and the exit code is 1. Repeatable.");

    @Mixin
    private final SuiteSelection selection = new SuiteSelection();

    @Mixin
    private final GateOptions gate = new GateOptions();

    @Mixin
    private final RepeatOption repetition = new RepeatOption();

    public BaselineSaveCommand(Terminal terminal) {
        super(terminal, SharedOption.SUMMARY, SharedOption.HISTORY, SharedOption.REPORT);
    }

    @Override
    protected int execute() {
        requireNameIsNoScenario();
        BaselineLocation place = BaselineLocation.of(name, session);
        place.requireWritable();
        int repeat = repetition.count(0);
        return inputs.scenarios().isEmpty() ? saveSuite(place, repeat) : saveScenario(place, repeat);
    }

    /** In {@code baseline save gossip}, the only operand is the name, although it looks like the scenario. */
    private void requireNameIsNoScenario() {
        boolean choosesCases = SuiteSelection.OPTIONS.stream()
                .anyMatch(session.command().commandLine().getParseResult()::hasMatchedOption);
        boolean isBuiltIn =
                Catalog.named(name).isPresent() || Catalog.ofProtocol(name).isPresent();
        if (inputs.scenarios().isEmpty() && (name.matches(".+\\.ya?ml") || (isBuiltIn && !choosesCases))) {
            String file = name.replaceFirst("\\.ya?ml$", "") + BaselineLocation.FILE_ENDING;
            RewrittenCommand command = inputs.rewritten()
                    .after(Arguments.of("baseline", "save", file))
                    .of(name);
            SuiteSelection.OPTIONS.forEach(command::without);
            throw new InvalidInputException(
                    "NAME " + name + " is a scenario, but must be the name of the baseline; to save that scenario, "
                            + command.advice());
        }
    }

    private int saveScenario(BaselineLocation place, int repeat) {
        for (String option : SuiteSelection.OPTIONS) {
            if (session.command().commandLine().getParseResult().hasMatchedOption(option)) {
                throw new InvalidInputException(option + " cannot be combined with SCENARIO, which replaces the suite");
            }
        }
        Seeds seeds = Seeds.parse(inputs.seeds().orElse(SuiteSelection.DEFAULT_SEEDS));
        SweepExecution execution = measuring(inputs.cellsOfBaseline(inputs.entry(), inputs.assignments(), inputs.arms())
                .prepare(seeds));
        GateChoice choice = gate.choice(inputs.measures(), execution);
        CaseRuns runs = new CaseRuns(execution, inputs.thresholds(), inputs, session);
        BaselineSeeds chosen = seeds(execution, choice);
        SweepOutput output = BaselineSaveOutput.ofGrid(chosen, choice.names(), place.text(), (recorder, outcome) -> {
            Costs costs = measureCosts(execution.plan(), repeat, outcome.summary());
            Baseline baseline = choice.forSaving(GateOptions.MEASURE, recorder.gridBaseline(costs));
            place.save(new SavedBaseline(baseline, null, scenarioOrigin().orElse(null)));
            return baseline;
        });
        return runs.run(chosen.execution(), output, execution.plan().name());
    }

    /** Returns what a baseline needs to read the scenario again, unless it came from a pipe. */
    private Optional<ScenarioOrigin> scenarioOrigin() {
        String operand = inputs.scenarios().get(0);
        return inputs.isGiven(Setting.PROTOCOL) || Catalog.named(operand).isPresent()
                ? Optional.of(new ScenarioOrigin(operand, null, inputs.assignments(), inputs.arms()))
                : FileOrigin.of(Path.of(operand))
                        .map(file -> new ScenarioOrigin(null, file, inputs.assignments(), inputs.arms()));
    }

    private int saveSuite(BaselineLocation place, int repeat) {
        if (inputs.hasSeveralCells()) {
            RewrittenCommand command = inputs.rewritten()
                    .after(Arguments.of("baseline", "save", name))
                    .ofProtocols(selection.protocols().isEmpty() ? List.of("raft") : selection.protocols())
                    .removing("--protocol");
            SuiteSelection.OPTIONS.forEach(command::without);
            throw new InvalidInputException(
                    "lists and --arm need a scenario, because each case of a suite is one scenario; "
                            + command.advice());
        }
        BenchSuite suite = selection.suite(inputs.assignments()).withoutAlone();
        SweepExecution execution = measuring(selection.execution(suite, inputs));
        GateChoice choice = gate.choice(inputs.measures(), execution);
        CaseRuns runs = new CaseRuns(execution, inputs.thresholds(), inputs, session);

        BaselineSeeds chosen = selection.isQuick() ? BaselineSeeds.given(execution) : seeds(execution, choice);
        BenchOutput bench = new BenchOutput(
                suite,
                chosen.execution(),
                Spawning.measure(suite),
                (one, more) -> selection.rerunArguments(one, inputs, more),
                null,
                List.of());
        BaselineRecorder recorder = new BaselineRecorder(chosen.execution().plan(), suite);
        SweepOutput output = new BaselineSaveOutput(bench, recorder, place.text(), chosen, (result, outcome) -> {
            Costs costs = measureCosts(result.plan(), repeat, outcome.summary());
            Baseline baseline = choice.forSaving(GateOptions.MEASURE, recorder.baseline(costs));
            place.save(new SavedBaseline(
                    baseline, selection.origin(inputs.assignments()).orElse(null), null));
            return Optional.of(baseline);
        });
        return runs.run(chosen.execution(), output, selection.name());
    }

    private BaselineSeeds seeds(SweepExecution cases, GateChoice choice) {
        return inputs.seeds().isPresent()
                ? BaselineSeeds.given(cases)
                : BaselineSeeds.choose(cases, choice, BaselineComparison.DEFAULT_TOLERANCE, inputs.workers());
    }

    private void apply(List<String> assignments) {
        if (inputs.scenarios().isEmpty()) {
            selection.suite(assignments).withoutAlone().arms();
        } else {
            ScenarioSource.changed(inputs.entry(), assignments);
        }
    }

    private SweepExecution measuring(SweepExecution cases) {
        return cases.measuring(
                session.reports().recording(gate.selection(inputs.measures(), cases.plan()), cases.plan()::metrics));
    }

    private @Nullable Costs measureCosts(SweepPlan plan, int repeat, Summary summary) {
        if (repeat == 0) {
            return null;
        }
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
