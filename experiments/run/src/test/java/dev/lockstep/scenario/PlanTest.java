package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PlanTest {
    private static final Scenario RANDOM = Scenario.fromYaml("""
            protocol: raft
            duration: 20s
            workload: {rate: 20}
            faults: [{crash: {node: {count: 2}, at: 3s, restartAfter: 1s}}]
            randomFaults: {from: 1s, healAt: 10s}
            randomAdministration: {from: 1s, until: 10s}
            """);

    @Test
    void theSeedAloneDecidesWhatIsGenerated() {
        assertThat(RANDOM.resolve(1).faults())
                .isEqualTo(RANDOM.resolve(1).faults())
                .isNotEqualTo(RANDOM.resolve(2).faults());
    }

    @Test
    void aScenarioThatListsAPlanGivesTheSameRun() {
        Plan plan = RANDOM.resolve(1);
        Scenario listing = RANDOM.edit()
                .faults(plan.faults())
                .randomFaults(null)
                .administration(plan.administration())
                .randomAdministration(null)
                .build();

        assertThat(plan.administration()).isNotEmpty();
        assertThat(listing.resolve(2).faults()).isEqualTo(plan.faults());
        assertThat(Runner.run(listing, 1).fingerprint())
                .isEqualTo(Runner.run(RANDOM, 1).fingerprint());
    }
}
