package dev.lockstep.cli.shared;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.sweep.Seeds;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The {@code --seed} mixin, for commands that use one seed. */
@Internal
public final class SeedOption {

    static final String NAME = "--seed";

    @Option(
            names = NAME,
            paramLabel = "N",
            converter = OneSeed.class,
            description = "Random seed. Default: the scenario file's seed, or 1.")
    private @Nullable Long seed;

    @Option(names = "--seeds", paramLabel = "SEEDS", hidden = true)
    private @Nullable String seeds;

    private long defaultSeed = 1;

    /**
     * Returns the seeds of a command that has both {@code --seed} and {@code --seeds}, in the syntax of {@link Seeds#parse}.
     *
     * @throws InvalidInputException if both are given, or the seed is malformed
     */
    public static Optional<String> text(@Nullable String seed, @Nullable String seeds) {
        if (seed == null) {
            return Optional.ofNullable(seeds);
        } else if (seeds != null) {
            throw new InvalidInputException("--seeds " + seeds + " must not be combined with --seed");
        } else if (seed.contains("..") || seed.contains(",")) {
            return Optional.of(seed);
        }
        try {
            long one = new OneSeed().convert(seed);
            return Optional.of(Seeds.range(one, one).text());
        } catch (TypeConversionException e) {
            throw new InvalidInputException(NAME + " " + e.getMessage(), e);
        }
    }

    /** Uses the scenario file's seed, if any, as the default. */
    public void defaultFrom(CatalogEntry entry) {
        defaultSeed = ScenarioSource.seed(entry).orElse(1);
    }

    public long value() {
        if (seeds == null) {
            return seed == null ? defaultSeed : seed;
        }
        Seeds given = Seeds.parse(seeds);
        if (seed != null || given.count() > 1) {
            throw new InvalidInputException(
                    "--seeds " + seeds + " must be replaced with --seed, because this command takes one seed");
        }
        return given.at(0);
    }

    /** Rejects a range or list of seeds. */
    public static final class OneSeed implements ITypeConverter<Long> {

        @Override
        public Long convert(String text) {
            if (text.contains("..") || text.contains(",")) {
                throw new TypeConversionException(
                        text + " must be one seed, such as 7; run, real, sweep and explore take several with --seeds");
            }
            return OptionValues.integer(text, Long.MIN_VALUE, Long.MAX_VALUE);
        }
    }
}
