package dev.lockstep.cli.run;

import dev.lockstep.cli.Lockstep;
import dev.lockstep.cli.Terminal;
import dev.lockstep.page.Page;
import dev.lockstep.report.RealPage;
import dev.lockstep.report.RealReport;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.threshold.Thresholds;
import java.io.PrintStream;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code lockstep real}. */
@Command(
        name = "real",
        description = "Runs a scenario on real threads: the same nodes over the same modeled network and disks, against"
                + " the wall clock. Prints what it took, beside the same scenario in virtual time.%n",
        mixinStandardHelpOptions = true,
        versionProvider = Lockstep.Version.class,
        sortOptions = false,
        footer = {
            "",
            "Checks are made when the run is over, on the record of all that happened. If one fails, the exit code is"
                    + " 1.",
            "Threads are not reproducible: the seed decides the draws, not when what happens. Ctrl-C ends the run"
                    + " early",
            "and prints what was measured."
        })
public final class RealCommand implements Callable<Integer>, RealSession.Telling {

    private final Terminal terminal;

    @Mixin
    private final RealOptions options = new RealOptions();

    public RealCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        Scenario scenario = options.scenario(terminal);
        return RealSession.carryOut(terminal, options, scenario, scenario, this);
    }

    @Override
    public void print(Comparison comparison, PrintStream out) {
        RealReport.print(comparison, out);
    }

    @Override
    public Record json(Comparison comparison) {
        return comparison;
    }

    @Override
    public Page page(Scenario scenario, Comparison comparison, Thresholds bounds, String command) {
        return RealPage.of(scenario, comparison, bounds, command);
    }
}
