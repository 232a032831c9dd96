package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetransmitLimitTest {

    @ParameterizedTest
    @CsvSource({"1, false", "4, true"})
    void aDeathMustSpreadOnlyIfItIsTransmittedOftenEnough(int multiplier, boolean applies) {
        Scenario scenario = Scenario.fromYaml("""
                protocol: swim
                options:
                  suspicion: false
                  lifeguard: {localHealth: false, dynamicSuspicion: false, buddies: false}
                  extensions: {retransmitMultiplier: %d}
                nodes: 6
                workload: {script: []}
                faults: [{crash: {node: 2, at: 2s}}]
                duration: 20s
                checks: {watchdog: null, synchronousHop: 56.7ms}
                """.formatted(multiplier));

        assertThat(Runner.prepare(scenario, 1823).check(ProgressListener.NONE).checks())
                .filteredOn(check -> check.name().equals("news-spreads"))
                .extracting(check -> check.reason().contains("retransmitMultiplier is too low"))
                .containsExactly(!applies);
    }
}
