package dev.lockstep.scenario.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A bound that no run can violate leaves its checks undecided. */
@Tag("slow")
class UnlimitedBoundTest {

    /** With 190 replicas, PBFT's timeout doubles exactly 64 times. */
    @ParameterizedTest
    @CsvSource({"pbft, 190, recovery", "pbft, 300, replicas-catch-up"})
    void itNeitherOverflowsNorPasses(String protocol, int nodes, String check) {
        String yaml =
                "{protocol: %s, nodes: %d, checks: {synchronousHop: 50ms}, workload: {openLoop: {rate: 2}}, duration: 2s}";
        RunResult result = Runner.run(Scenario.fromYaml(yaml.formatted(protocol, nodes)), 1);

        assertThat(result.status()).isEqualTo(CheckStatus.UNDECIDED);
        assertThat(result.undecided()).anySatisfy(undecided -> {
            assertThat(undecided.check()).isEqualTo(check);
            assertThat(undecided.reason()).contains("exceeds 100 years");
        });
    }
}
