package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegressionTest {

    /** Shrinking may leave a run that is too short for any success, so that only its calm phase tells the two stores apart. */
    @ParameterizedTest
    @CsvSource({"NONE, PASSED", "ALL, FAILED"})
    void theProbesOfTheCalmPhaseShowThatProgressIsFixed(String victims, CheckStatus expected) {
        Scenario scenario = Scenario.fromYaml("""
                protocol: neglectful
                options: {victims: %s, from: 0s}
                nodes: 1
                clients: 1
                workload: {script: [{at: 100ms, client: 0, kind: GET, key: k0}]}
                faults: [pause: {node: 0, at: 50ms, lasts: 10s}]
                duration: 3s
                """.formatted(victims));
        RunResult result = Runner.run(scenario, 1);

        assertThat(result.status()).isNotEqualTo(CheckStatus.PASSED);
        assertThat(Regression.verdict(scenario, result, "progress", "progress").status())
                .isEqualTo(expected);
    }
}
