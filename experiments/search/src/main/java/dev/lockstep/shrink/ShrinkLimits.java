package dev.lockstep.shrink;

import dev.lockstep.data.Quantities;
import java.time.Duration;

/**
 * The resource limits for shrinking one failure.
 *
 * @param mostRuns the maximum number of candidate runs
 * @param longest the wall-clock time after which no more candidates are tried
 * @param workers the number of concurrent runs; it affects the result only if the time limit is reached
 */
public record ShrinkLimits(int mostRuns, Duration longest, int workers) {

    /**
     * Validates the limits.
     *
     * @throws IllegalArgumentException if a limit is not positive
     */
    public ShrinkLimits {
        requireOne("mostRuns", mostRuns);
        Quantities.requirePositive("longest", longest);
        requireOne("workers", workers);
    }

    /** Returns limits that suffice for nearly all failures: 2,000 runs, two minutes and one worker per core. */
    public static ShrinkLimits defaults() {
        return new ShrinkLimits(
                2_000, Duration.ofMinutes(2), Runtime.getRuntime().availableProcessors());
    }

    private static void requireOne(String name, int value) {
        if (value < 1) {
            throw new IllegalArgumentException(name + "=" + value + " must be at least 1");
        }
    }
}
