package dev.lockstep.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.Verbose;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.real.WarmUp;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
class WindowInCommandsTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "nodes: 3 | 2000",
                "faults: [crash: {node: 0, at: 5s}] | 2000",
                "faults: [crash: {node: 0, at: 1500ms}] | 1000",
                "window: {from: 1200ms} | 1200",
                "window: {until: 2s} | 1250"
            })
    void theDefaultWarmUpHidesNeitherAFaultNorTheWindow(String field, long millis) {
        assertThat(WarmUp.unmeasured(ScenarioTree.parse("{protocol: raft, duration: 10s, " + field + "}")
                        .bind()))
                .isEqualTo(Duration.ofMillis(millis));
    }

    @Test
    void aRealRunStatesItsWindowItsLowerBoundsAndAFaultInItsWarmUp() throws IOException {
        String file = write(
                "{protocol: raft, nodes: 1, duration: 2s, deadline: 100ms, window: {from: 1200ms}, faults: [crash: {node: 0, at: 0s}]}");

        assertThat(execute("real", file, "--warm-up", "1s"))
                .contains("the window from 1.20 s to", "began in the warm-up")
                .containsPattern("latency p99, ms +above .* above ");
        assertThat(execute("real", file, "--warm-up", "1600ms", "--set", "window.until=1500ms"))
                .contains("must end before window.until");
    }

    @Test
    void anExplorationIgnoresTheWindow() throws IOException {
        String file = write("{protocol: raft, nodes: 3, duration: 2h, window: {from: 1h}}");

        assertThat(execute(
                        "explore",
                        file,
                        "--set",
                        "window.until=2h",
                        "--seeds",
                        "1..3",
                        "--out",
                        directory.resolve("out").toString()))
                .startsWith("0");
    }

    private String write(String scenario) throws IOException {
        return Files.writeString(directory.resolve("scenario.yaml"), scenario).toString();
    }

    /** Returns the exit code, followed by the output. */
    private static String execute(String... arguments) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        return Verbose.execute(arguments, out, out) + bytes.toString(StandardCharsets.UTF_8);
    }
}
