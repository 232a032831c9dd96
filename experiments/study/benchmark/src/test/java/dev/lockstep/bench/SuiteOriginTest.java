package dev.lockstep.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SuiteOriginTest {

    private static final String IN_PROJECT = "perf/suite.yaml";
    private static final Path HERE = Path.of(IN_PROJECT).toAbsolutePath();

    @TempDir
    private Path project;

    @Test
    void aBaselineInsideTheProjectPrefersTheSuiteThatMovesWithIt() {
        assertThat(origin("../" + IN_PROJECT).location().places(project.resolve("baselines/a.json")))
                .containsExactly(project.resolve(IN_PROJECT), HERE);
    }

    @Test
    void aBaselineOutsideTheProjectPrefersTheCurrentCheckout() {
        Path other = project.resolve("main").resolve(IN_PROJECT);

        assertThat(origin("main/" + IN_PROJECT).location().places(project.resolve("a.json")))
                .containsExactly(HERE, other);
        assertThat(origin(other.toString()).location().places(null)).containsExactly(HERE, other);
    }

    @Test
    void theFilesOfASuiteAreFoundInItsProjectFromAnotherDirectory() throws IOException {
        Files.createDirectory(project.resolve("perf"));
        Files.writeString(project.resolve("measured.yaml"), "costs: {receiveMessage: 7ms}");
        Path suite = Files.writeString(
                project.resolve(IN_PROJECT),
                "cases: [{name: a, category: b, target: [], acceptable: [], critical: [],"
                        + " scenario: {protocol: raft, costs: measured.yaml}}]");

        assertThat(origin(IN_PROJECT).read(suite).cases().get(0).bind().costs().receiveMessage())
                .isEqualTo(Duration.ofMillis(7));
    }

    private static SuiteOrigin origin(String file) {
        return new SuiteOrigin(file, IN_PROJECT, List.of(), List.of(), List.of(), List.of());
    }
}
