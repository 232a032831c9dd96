package dev.lockstep.cli;

import dev.lockstep.node.Internal;
import picocli.CommandLine.Option;

/** The option of all commands that run a scenario with one seed, or from one on. */
@Internal
public final class SeedOption {

    @Option(names = "--seed", paramLabel = "N", description = "Random seed. Default: 1.")
    private long seed = 1;

    /** The seed. */
    public long value() {
        return seed;
    }
}
