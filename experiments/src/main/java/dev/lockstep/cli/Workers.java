package dev.lockstep.cli;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import dev.lockstep.sweep.Sweep;
import picocli.CommandLine.Option;

/** The option of all commands that run many scenarios: how many at the same time. */
@Internal
public final class Workers {

    @Option(
            names = "--parallel",
            paramLabel = "N",
            description = "Number of parallel runs. Default: the number of cores.")
    private int parallel = Runtime.getRuntime().availableProcessors();

    /**
     * How many were asked for.
     *
     * @throws InvalidInputException if there cannot be so many
     */
    public int count() {
        return Sweep.requireWorkers(parallel);
    }
}
