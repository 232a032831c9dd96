package dev.lockstep.cli.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.Verbose;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.sampling.LongerRuns;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

@Tag("slow")
class RealCryptographyTest {
    private static final int UNDECIDED = 4;

    private static final int SIGN_MILLIS = 20;

    @TempDir
    private Path directory;

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"real", "predict"})
    void omittedCryptographyIsReportedAndNotSimulated(String command) throws IOException {
        assertThat(execute(command, "pbft", "--no-cryptography")).contains("digests are omitted");
        assertThat(directory.resolve("page.md")).content(UTF_8).contains("digests are omitted");
        assertThat(json().at("/real/measures/resources.cryptography_omitted").asLong(0))
                .isPositive();
        assertThat(simulatedLatencyMillis()).isPositive().isLessThan(SIGN_MILLIS);
    }

    @Test
    void byDefaultCryptographyIsExecutedAndSimulatedWithoutANote() throws IOException {
        assertThat(execute("real", "pbft")).doesNotContain("digests");
        assertThat(json().at("/real/measures/resources.cryptography_executed").asLong(0))
                .isPositive();
        assertThat(simulatedLatencyMillis()).isGreaterThan(SIGN_MILLIS);
    }

    @Tag("full")
    @Test
    void aProtocolWithoutCryptographyGetsNoNote() throws IOException {
        assertThat(execute("real", "raft")).doesNotContain("digests");
        assertThat(json().toString()).doesNotContain("cryptography");
    }

    private boolean hasCryptography() {
        try {
            return json().toString().contains("resources.cryptography_");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private double simulatedLatencyMillis() throws IOException {
        return json().at("/virtual/result/latency/p50Millis").asDouble(0);
    }

    private JsonNode json() throws IOException {
        return LockstepMapper.json().readTree(Files.readString(directory.resolve("out/run.json")));
    }

    private String execute(String command, String protocol, String... more) throws IOException {
        String options =
                protocol.equals("pbft") ? "{authentication: SIGNATURES}" : "{initialState: {term: 1, leader: 0}}";
        Path file =
                Files.writeString(directory.resolve("scenario.yaml"), """
                protocol: %s
                options: %s
                costs: {sign: %dms}
                workload: {closedLoop: {start: 0s}}
                """.formatted(protocol, options, SIGN_MILLIS));
        List<String> arguments = new ArrayList<>(List.of(command, file.toString(), "--warm-up=0s", "--history=none"));
        arguments.addAll(List.of("--out=" + directory.resolve("out"), "--report=" + directory.resolve("page.md")));
        arguments.addAll(List.of(more));
        // a short run is undecided if the machine is too slow to serve every client
        Execution last = LongerRuns.until(
                run -> run.exitCode != UNDECIDED && (!protocol.equals("pbft") || hasCryptography()),
                Duration.ofMillis(600),
                duration -> execute(arguments, duration));
        assertThat(last.exitCode).as(last.output).isZero();
        return last.output;
    }

    private record Execution(int exitCode, String output) {}

    private static Execution execute(List<String> arguments, Duration duration) {
        Stream<String> all =
                Stream.concat(arguments.stream(), Stream.of("--set=duration=" + duration.toMillis() + "ms"));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(out, true, UTF_8);

        int exitCode = Verbose.execute(all.toArray(String[]::new), stream, stream);
        return new Execution(exitCode, out.toString(UTF_8));
    }
}
