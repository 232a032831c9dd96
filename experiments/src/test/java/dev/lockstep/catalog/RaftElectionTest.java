package dev.lockstep.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.Verbose;
import dev.lockstep.data.LockstepMapper;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

@Tag("slow")
class RaftElectionTest {

    @ParameterizedTest
    @CsvSource({"10s, 0, 0", "150ms, 3, 4"})
    void trialsThatEndWithoutALeaderAreCounted(String duration, long withoutLeader, int exitCode) {
        JsonNode report = LockstepMapper.json()
                .readTree(run(exitCode, duration)
                        .lines()
                        .filter(line -> line.startsWith("{"))
                        .findFirst()
                        .orElseThrow());
        assertThat(report.at("/counts/trialsWithoutLeader").longValue(0)).isEqualTo(withoutLeader);
        assertThat(report.at("/cells/0/measures/millisToLastHeartbeat/runs").longValue(0))
                .isEqualTo(3 - withoutLeader);
    }

    @Test
    void aScenarioThatIsTooShortForOneOfTheTrialsIsRefused() {
        assertThat(run(2, "10ms"))
                .contains("must be before the end of the run, duration=10ms")
                .hasLineCount(1);
    }

    /** What is printed, as results or as an error. */
    private static String run(int exitCode, String duration) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(out, true, StandardCharsets.UTF_8);
        String[] words = {"run", "raft-election", "--trials", "3", "--json", "--set", "duration=" + duration};
        assertThat(Verbose.execute(words, stream, stream)).isEqualTo(exitCode);
        return out.toString(StandardCharsets.UTF_8);
    }
}
