package dev.lockstep.scenario.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Healing times follow from a scenario and a seed, without a run. */
class HealingTimesTest {

    @Test
    void theyAreThoseOfTheRun() {
        Scenario scenario = Scenario.fromYaml(
                "{protocol: raft, duration: 20s, randomFaults: {from: 1s, healAt: 5s, lasts: 400ms}}");
        for (long seed = 1; seed <= 5; seed++) {
            Run run = Runner.prepare(scenario, seed);
            HealingTimes times = HealingTimes.of(scenario, seed);

            assertThat(times.plan().faults()).isEqualTo(run.resolvedFaults());
            assertThat(times.healed()).isPresent().isEqualTo(run.healedAt());
        }
    }

    @Test
    void inOrderLinksHealAfterTheFaultHasEnded() {
        String cut = "{protocol: raft, faults: [{isolate: {node: 0, at: 1s, lasts: 2s}}], network: {ordering: %s}}";

        assertThat(HealingTimes.of(Scenario.fromYaml(cut.formatted("DATAGRAM")), 1)
                        .healed())
                .contains(Duration.ofSeconds(3));
        assertThat(HealingTimes.of(Scenario.fromYaml(cut.formatted("IN_ORDER")), 1)
                        .healed()
                        .orElseThrow())
                .isGreaterThan(Duration.ofSeconds(3));
    }
}
