package dev.lockstep.cli.run;

import dev.lockstep.cli.shared.CommandSession.SharedOption;
import dev.lockstep.cli.shared.ExperimentOptions;
import dev.lockstep.cli.shared.ScenarioSource;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.experiment.Setting;
import dev.lockstep.experiment.Verb;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.results.Outcome;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.Processes;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.study.real.RealFrames;
import dev.lockstep.study.real.RealOutcome;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.RealCell;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.threshold.Thresholds;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements {@code lockstep real}. */
@Command(
        name = "real",
        description = "Run a scenario on real threads in wall-clock time, with the same nodes, network model"
                + " and disk model, and compare the results with the simulation. With protocol server, each"
                + " server and client is a JVM process on the loopback interface.%n",
        footer = {
            "",
            "Checks run on a separate thread; the exit code is 1 if one has failed by the end. Real-thread runs",
            "are not reproducible: the seed determines random values, but not scheduling. Ctrl-C stops the run",
            "and prints the results so far.",
            "",
            "Lists in --set, arms and several seeds give a table with a row for each cell. Their runs execute",
            "one at a time, without --export, --flame-graph, --metrics-port, real processes, or a --plot",
            "over time or requests."
        })
public final class RealCommand extends Subcommand implements RealSession.Renderer {

    private final ExperimentOptions inputs = accept(Verb.REAL)
            .describing(Setting.DURATION, RealTimes.DURATION_HELP)
            .describing(Setting.SEEDS, "Seeds, such as 3 for 1..3. Default: the scenario file's seed, or 1.")
            .describing(Setting.OUT, RealSession.OUT_HELP + " Of several runs, each has a directory in it.");

    @Mixin
    private final RealOptions options = new RealOptions();

    @Mixin
    private final ProcessOptions processes = new ProcessOptions();

    public RealCommand(Terminal terminal) {
        super(terminal, SharedOption.SUMMARY, SharedOption.JSON, SharedOption.HISTORY, SharedOption.REPORT);
    }

    @Override
    protected int execute() {
        Seeds seeds = seeds();
        if (inputs.hasSeveralCells() || seeds.count() > 1) {
            return new RealGrid(inputs, seeds, options, processes, session).run();
        }
        Consumer<String> notes = session.err()::println;
        Scenario scenario = processes.adapted(
                RealTimes.lasting(inputs.duration().orElse(null), inputs.scenario(MetricRegistry::ofReal), notes),
                notes);
        session.reports().plotOverTimeByDefault();
        Processes settings = processes.settings(scenario, options);
        List<Cell> cells = List.of(Cell.of(0, Map.of(), scenario));
        session.reports()
                .require(
                        names -> Optional.of(
                                RealFrames.columns(cells, MetricRegistry.ofReal(scenario), names, settings != null)),
                        cells);
        RealSession.Input input = new RealSession.Input(
                seeds.at(0), inputs.assignments(), inputs.thresholds(), inputs.export(), inputs.out());
        return RealSession.run(session, input, options, scenario, scenario, settings, this);
    }

    private Seeds seeds() {
        return inputs.seeds().map(Seeds::parse).orElseGet(() -> {
            long seed = ScenarioSource.seed(inputs.entry()).orElse(1);
            return Seeds.range(seed, seed);
        });
    }

    @Override
    public Outcome outcome(RealCell cell, Thresholds bounds) {
        return RealOutcome.of(cell, bounds);
    }

    @Override
    public Record json(Comparison comparison) {
        return comparison;
    }
}
