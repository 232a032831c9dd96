package dev.lockstep.cli.shared;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import dev.lockstep.sweep.Sweep;
import picocli.CommandLine.Option;

/** The {@code --parallel} mixin, which sets the number of concurrent runs. */
@Internal
public final class Workers {

    @Option(
            names = {"--parallel", "--jobs"},
            paramLabel = "N",
            description = "Number of parallel runs. Default: the number of cores.")
    private int parallel = Runtime.getRuntime().availableProcessors();

    /**
     * Returns the requested number of workers.
     *
     * @throws InvalidInputException if the number is out of range
     */
    public int count() {
        return Sweep.requireWorkers(parallel);
    }
}
