package dev.lockstep.saturation;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The saturation point of one seed.
 *
 * @param seed the seed
 * @param keptRate the highest passing rate below the first violation, in operations per second; null if every rate
 *     failed
 * @param brokenRate the next rate, which violated a bound; null if no rate failed
 * @param crossed the bounds violated at {@code brokenRate}
 * @param probes the number of rates that the search tried
 */
public record SeedSaturation(
        long seed, @Nullable Double keptRate, @Nullable Double brokenRate, List<String> crossed, int probes) {

    public SeedSaturation {
        crossed = List.copyOf(crossed);
    }
}
