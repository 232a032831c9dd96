package dev.lockstep.shrink;

import dev.lockstep.scenario.Scenario;

/**
 * The work that shrinking one failure may take. No limit is a time, so every machine arrives at the same result.
 *
 * @param mostRuns the maximum number of candidate runs
 * @param mostEvents the number of events in those runs after which no more candidates are tried
 * @param workers the number of concurrent runs, which does not affect the result
 */
public record ShrinkLimits(int mostRuns, long mostEvents, int workers) {

    /** The default number of runs. */
    public static final int DEFAULT_RUNS = 2_000;

    /** The default number of events, which take a built-in protocol a minute or two. */
    public static final long DEFAULT_EVENTS = 100_000_000;

    private static final int BRIEF_RUNS = 1_000;
    private static final long BRIEF_EVENTS = 20_000_000;

    /** A run of whole servers takes up to seconds, however few events it has. */
    private static final int BRIEF_RUNS_OF_SERVERS = 32;

    /**
     * Validates the limits.
     *
     * @throws IllegalArgumentException if a limit is not positive
     */
    public ShrinkLimits {
        requireOne("mostRuns", mostRuns);
        requireOne("mostEvents", mostEvents);
        requireOne("workers", workers);
    }

    /** Returns limits that suffice for nearly all failures, with one worker per core. */
    public static ShrinkLimits defaults() {
        return new ShrinkLimits(
                DEFAULT_RUNS, DEFAULT_EVENTS, Runtime.getRuntime().availableProcessors());
    }

    /** Returns the limits for a failure that a search shrinks without being asked to. */
    public static ShrinkLimits brief(Scenario failed, int workers) {
        boolean isExpensive = failed.deployment().capabilities().isExpensive();
        return new ShrinkLimits(isExpensive ? BRIEF_RUNS_OF_SERVERS : BRIEF_RUNS, BRIEF_EVENTS, workers);
    }

    private static void requireOne(String name, long value) {
        if (value < 1) {
            throw new IllegalArgumentException(name + "=" + value + " must be at least 1");
        }
    }
}
