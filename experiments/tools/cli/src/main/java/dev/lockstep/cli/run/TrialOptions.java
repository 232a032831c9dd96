package dev.lockstep.cli.run;

import dev.lockstep.cli.shared.OptionValues;
import dev.lockstep.cli.shared.SeedOption;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepPlan;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select the seeds of {@code lockstep run} if {@code --seeds} does not. */
final class TrialOptions {

    @Option(
            names = "--seed",
            paramLabel = "N",
            converter = SeedOption.OneSeed.class,
            description = "Random seed, or that of the first trial. Default: the scenario file's seed, or 1.")
    private @Nullable Long first;

    @Option(
            names = "--trials",
            paramLabel = "N",
            description = "Run N trials with consecutive seeds, starting at --seed. Stops at the first property"
                    + " violation.")
    private @Nullable Integer trials;

    /**
     * Returns one seed for each trial. {@code --seeds 7..7} is exactly one trial, whereas {@code --seed 7} leaves their
     * number to the experiment.
     *
     * @throws InvalidInputException if the options are invalid or contradict each other
     */
    Seeds seeds(@Nullable String seeds, long defaultSeed, int defaultTrials) {
        if (seeds == null) {
            return consecutive(first == null ? defaultSeed : first, defaultTrials);
        }
        if (first != null || trials != null) {
            throw new InvalidInputException("--seeds " + seeds + " must not be combined with --seed or --trials,"
                    + " because it selects both the seeds and their number");
        }
        return Seeds.parse(seeds);
    }

    private Seeds consecutive(long seed, int defaultTrials) {
        int count = trials == null ? defaultTrials : trials;
        OptionValues.requirePositive("--trials", count);
        if (count > SweepPlan.MOST_RUNS) {
            throw new InvalidInputException("--trials " + count + " must be at most " + SweepPlan.MOST_RUNS);
        }
        if (seed > Long.MAX_VALUE - (count - 1)) {
            throw new InvalidInputException(
                    "--seed " + seed + " must leave room for the seeds of " + count + " trials");
        }
        return Seeds.range(seed, seed + (count - 1));
    }
}
