package dev.lockstep.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** The sample of runs that {@link ReleaseOracleTest} recorded from each release. A recorded line never changes. */
@Tag("ci")
class RecordedRunsTest {
    @ParameterizedTest
    @CsvFileSource(
            resources = {
                "/released/runs-df2b22c.txt",
                "/released/runs-72a7814.txt",
                "/released/runs-97b98fb04.txt",
                "/released/runs-f70e39b19.txt",
                "/released/runs-149ff8f94.txt"
            },
            delimiter = ' ',
            quoteCharacter = '`')
    void aScenarioWithARevisionGivesTheRunOfItsRelease(long seed, String fingerprint, int exitCode, String scenario) {
        RunResult result = Runner.run(Scenario.fromYaml(scenario), seed);

        assertThat(result.fingerprint()).isEqualTo(fingerprint);
        assertThat(result.held() ? 0 : 1).isEqualTo(exitCode);
    }
}
