package dev.lockstep.property;

import dev.lockstep.scenario.RandomAdministration;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.Random;

/** Adds random administrative actions to generated scenarios. */
final class RandomActions {

    private static final Duration FROM = Duration.ofSeconds(1);

    private RandomActions() {}

    /** Returns the scenario with a bounded random number of actions, all scheduled before {@code until}. */
    static Scenario addTo(Scenario scenario, int maxActions, Duration until, Random random) {
        if (maxActions == 0) {
            return scenario;
        }
        RandomAdministration plan = new RandomAdministration(FROM, until, random.nextInt(maxActions + 1));
        return scenario.toBuilder().randomAdministration(plan).build().withDrawnAdministration(random.nextLong());
    }
}
