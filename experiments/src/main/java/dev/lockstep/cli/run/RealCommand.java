package dev.lockstep.cli.run;

import dev.lockstep.cli.CommandSession.SharedOption;
import dev.lockstep.cli.Subcommand;
import dev.lockstep.cli.Terminal;
import dev.lockstep.report.Outcome;
import dev.lockstep.report.RealOutcome;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.RealCell;
import dev.lockstep.threshold.Thresholds;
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
            "and prints the results so far."
        })
public final class RealCommand extends Subcommand implements RealSession.Renderer {

    @Mixin
    private final RealOptions options = new RealOptions();

    @Mixin
    private final ProcessOptions processes = new ProcessOptions();

    public RealCommand(Terminal terminal) {
        super(terminal, SharedOption.SUMMARY, SharedOption.JSON, SharedOption.HISTORY, SharedOption.REPORT);
    }

    @Override
    protected int execute() {
        Scenario scenario = processes.adapted(options.scenario(session), session.err());
        return RealSession.run(session, options, scenario, scenario, processes.settings(scenario, options), this);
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
