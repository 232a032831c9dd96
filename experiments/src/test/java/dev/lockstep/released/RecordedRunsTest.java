package dev.lockstep.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The sample of runs that {@link ReleaseOracleTest} recorded from each release. A recorded line never changes. */
@Tag("ci")
class RecordedRunsTest {
    static List<Arguments> runs() throws IOException {
        List<Arguments> runs = new ArrayList<>();
        for (Release release : Release.ALL) {
            for (String line : Files.readAllLines(Recordings.COMMITTED.verified("runs-" + release.commit() + ".txt"))) {
                runs.add(Arguments.of((Object[]) line.split(" ", 4)));
            }
        }
        return runs;
    }

    @ParameterizedTest
    @MethodSource("runs")
    void aScenarioWithARevisionGivesTheRunOfItsRelease(long seed, String fingerprint, int exitCode, String scenario) {
        RunResult result = Runner.run(Scenario.fromYaml(scenario), seed);

        assertThat(result.fingerprint()).isEqualTo(fingerprint);
        assertThat(result.held() ? 0 : 1).isEqualTo(exitCode);
    }
}
