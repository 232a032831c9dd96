package dev.lockstep.scenario;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.Quantities;
import java.time.Duration;

/**
 * Administrative actions that are generated from the seed by {@link dev.lockstep.protocol.Protocol#randomAction}, at
 * uniformly distributed times. Each action depends only on the seed and its index, so changing their number does not
 * move the others.
 *
 * @param from the earliest time of an action
 * @param until the end of the period, exclusive
 * @param actions the number of actions, at most 100,000
 */
public record RandomAdministration(Duration from, Duration until, int actions) {

    private static final int MAX_ACTIONS = 100_000;

    /**
     * Returns eight actions between 2 s and 30 s, the fault-injection phase of
     * {@link dev.lockstep.fault.FaultIntensity#defaults}.
     */
    public static RandomAdministration defaults() {
        return new RandomAdministration(Duration.ofSeconds(2), Duration.ofSeconds(30), 8);
    }

    /**
     * Validates the fields.
     *
     * @throws IllegalArgumentException unless {@code 0 <= from < until} and {@code actions} is in range
     */
    public RandomAdministration {
        Quantities.requireNotNegative("from", from);
        if (until.compareTo(from) <= 0) {
            throw new IllegalArgumentException(
                    "until=" + DurationText.format(until) + " must be above from=" + DurationText.format(from));
        }
        if (actions < 0 || actions > MAX_ACTIONS) {
            throw new IllegalArgumentException("actions=" + actions + " must be between 0 and " + MAX_ACTIONS);
        }
    }
}
