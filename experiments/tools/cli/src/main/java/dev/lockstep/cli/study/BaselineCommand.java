package dev.lockstep.cli.study;

import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;

/** Implements {@code lockstep baseline}. */
@Command(
        name = "baseline",
        description = "Save the results of a scenario or a benchmark suite, and detect regressions against them.%n",
        synopsisSubcommandLabel = "(save | compare | list)",
        footer = {
            "",
            "Examples:",
            "  lockstep baseline save before.json my.yaml --set nodes=4,7",
            "  lockstep baseline compare before.json --set disk.fsync=20ms",
            "  lockstep baseline save before --protocol raft --repeat 5",
            "  lockstep baseline compare before --tolerance 5%%"
        })
public final class BaselineCommand extends Subcommand {

    public BaselineCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected int execute() {
        throw new ParameterException(
                session.command().commandLine(), "baseline must be followed by save, compare or list");
    }
}
