package dev.lockstep.cli;

import dev.lockstep.node.Internal;
import dev.lockstep.scenario.CatalogEntry;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option of all commands that run a scenario with one seed, or from one on. */
@Internal
public final class SeedOption {

    @Option(names = "--seed", paramLabel = "N", description = "Random seed. Default: the scenario file's seed, or 1.")
    private @Nullable Long seed;

    private long defaultSeed = 1;

    /** Takes the default from a scenario file that has a seed. */
    public void defaultFrom(CatalogEntry entry) {
        defaultSeed = ScenarioSource.seed(entry).orElse(1);
    }

    /** The seed. */
    public long value() {
        return seed == null ? defaultSeed : seed;
    }
}
