package dev.lockstep.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.store.Capsule;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An explore directory of 8bb952b, whose violations have no facts, for a protocol jar whose invariants give only a message. All
 * stored messages are reworded first.
 */
class ReleasedFailuresTest {

    private static final Path FILES = Path.of("src", "test", "resources", "released");

    @TempDir
    private Path directory;

    @BeforeEach
    void copyAndReword() throws IOException {
        try (Stream<Path> files = Files.list(FILES.resolve("formats/explore"))) {
            for (Path file : files.toList()) {
                String reworded = Files.readString(file).replaceAll("\"detail\":\"[^\"]*\"", "\"detail\":\"reworded\"");
                Files.writeString(directory.resolve(file.getFileName()), reworded);
            }
        }
    }

    @Test
    void capsulesReplayExactly() {
        assertThat(execute("replay", path("capsule-mine-seed-1.json"))).contains("reproduced: reworded");
        assertThat(execute("replay", path("capsule-mine-seed-2.json"))).contains("reproduced: reworded");
    }

    @Test
    void aShrunkCapsuleHasTheThrowSite() {
        execute("shrink", path("capsule-mine-seed-1.json"), "--runs", "5", "--out", path(""));

        Capsule shrunk = Capsule.read(directory.resolve("capsule-mine-seed-1-shrunk.json"));
        assertThat(shrunk.violation().facts().site()).contains("AtMostOnePrimary.observe");
    }

    @Test
    void aResumedExplorationCountsKnownFailuresInsteadOfReportingThemAgain() {
        String json = execute("explore", path("mine.yaml"), "--seeds", "1..8", "--out", path(""), "--json");

        JsonNode failures = LockstepMapper.json().readTree(json).path("failures");
        assertThat(failures)
                .extracting(failure -> failure.path("check").asText())
                .startsWith("at-most-one-primary", "recovery")
                .doesNotHaveDuplicates();
        assertThat(failures.get(0).path("times").asInt()).isGreaterThan(1);
    }

    private String path(String name) {
        return directory.resolve(name).toString();
    }

    private static String execute(String... arguments) {
        String[] command = Stream.concat(
                        Stream.of("--with", FILES.resolve("protocol.jar").toString()), Stream.of(arguments))
                .toArray(String[]::new);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Lockstep.execute(
                command,
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8));
        return out.toString(StandardCharsets.UTF_8);
    }
}
