package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetransmitLimitTest {

    @ParameterizedTest
    @CsvSource({"1, 3, false", "4, 0.5, true", "0, 0.5, false", "0, 2, true"})
    void aDeathMustSpreadOnlyIfItIsTransmittedOftenEnough(int multiplier, double lambda, boolean applies) {
        Scenario scenario = Scenario.fromYaml("""
                protocol: swim
                options:
                  suspicion: false
                  lifeguard: {localHealth: false, dynamicSuspicion: false, buddies: false}
                  extensions: {retransmitMultiplier: %d}
                  lambda: %s
                nodes: 6
                workload: {script: []}
                faults: [{crash: {node: 2, at: 2s}}]
                duration: 20s
                checks: {watchdog: null, synchronousHop: 56.7ms}
                """.formatted(multiplier, lambda));

        assertThat(Runner.prepare(scenario, 1823).check(ProgressListener.NONE).checks())
                .filteredOn(check -> check.name().equals("news-spreads"))
                .extracting(check -> check.reason().contains("is too low for an epidemic"))
                .containsExactly(!applies);
    }
}
