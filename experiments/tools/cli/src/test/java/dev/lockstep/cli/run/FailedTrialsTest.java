package dev.lockstep.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.cli.Verbose;
import dev.lockstep.data.LockstepMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A trial in which code under test throws is one that failed; one that breaks a property is the last. */
class FailedTrialsTest {

    @TempDir
    private Path folder;

    private String scenario = "";

    @BeforeEach
    void writeScenario() throws IOException {
        Path file = folder.resolve("few.yaml");
        Files.writeString(
                file,
                "name: few\n"
                        + "protocol: echo\n"
                        + "nodes: 1\n"
                        + "clients: 1\n"
                        + "duration: 2s\n"
                        + "checks: {watchdog: null, recovery: null}\n"
                        + "workload: {openLoop: {arrivals: POISSON, rate: 5, start: 0s, stop: 1s}}\n");
        scenario = file.toString();
    }

    @Test
    void aNodeThatThrowsFailsItsTrialAndTheOthersGoOn() throws IOException {
        String[] words = {"run", scenario, "--trials", "12", "--set", "options.throwAfter=6"};
        Path page = folder.resolve("page.md");
        Output text = execute(words, "--out", folder.toString(), "--report", page.toString());
        JsonNode json = LockstepMapper.json().readTree(execute(words, "--json", "--out", folder.toString()).out);

        assertThat(json.path("trials").intValue(0)).isEqualTo(12);
        int failed = json.path("failedTrials").intValue(0);
        assertThat(failed).isBetween(2, 11);
        List<String> seeds = json.path("failed").findValuesAsString("seed");
        assertThat(seeds).hasSize(failed);
        assertThat(json.path("failedSeed").asString("")).isEqualTo(seeds.get(0));
        assertThat(json.path("violations").get(0).path("invariant").stringValue(null))
                .isEqualTo("node-failed");
        assertThat(json.at("/cells/0/measures")).isEmpty();

        String summary = "A CHECK FAILED in " + failed + " of 12 runs\n";
        assertThat(text.exitCode).isEqualTo(1);
        assertThat(text.out)
                .contains("seed " + seeds.get(0) + ": violation of node-failed at event ", summary)
                .contains("\ncapsule ");
        assertThat(Files.readString(page)).contains(summary.strip());
        assertThat(capsules()).containsExactly("capsule-few-seed-" + seeds.get(0) + ".json");
    }

    @Test
    void aBrokenPropertyEndsTheTrials() throws IOException {
        String[] words = {"run", scenario, "--trials", "12", "--json", "--out", folder.toString()};
        JsonNode broken = LockstepMapper.json().readTree(execute(words, "--set", "options.breakAfter=6").out);
        assertThat(broken.path("failedTrials").intValue(0)).isEqualTo(1);
        assertThat(broken.path("trials").longValue(0))
                .isEqualTo(broken.path("failedSeed").longValue(0))
                .isLessThan(12);
        assertThat(capsules()).hasSize(1);
    }

    private List<String> capsules() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith("capsule-"))
                    .toList();
        }
    }

    private static Output execute(String[] words, String... more) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of(more));
        ByteArrayOutputStream out = new CapturedOutput();
        int exitCode = Verbose.execute(
                all.toArray(String[]::new),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8));
        return new Output(exitCode, out.toString(StandardCharsets.UTF_8));
    }

    private record Output(int exitCode, String out) {}
}
