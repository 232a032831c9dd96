package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.experiment.Experiment;
import dev.lockstep.experiment.ExperimentResult;
import dev.lockstep.scenario.Scenario;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** Every result of several runs has the window, a note of the runs and a note of their scenario. */
@Tag("ci")
class RunNotesTest {
    private static final String SCENARIO =
            "{protocol: raft, nodes: 3, clients: 1, duration: 5s, presetNotes: [assumed a version], workload: {openLoop: {rate: 50}},"
                    + " options: {electionTimeoutMin: 150ms, electionTimeoutMax: 300ms, heartbeatInterval: 50ms}, faults: [crash: {node: leader, at: 2s}],"
                    + " window: {from: 2500ms}}";

    @TempDir
    private Path directory;

    @BeforeEach
    void writeFiles() throws IOException {
        Files.writeString(directory.resolve("s.yaml"), SCENARIO);
        Files.writeString(
                directory.resolve("suite.yaml"),
                "{cases: [{name: one, category: latency, scenario: " + SCENARIO
                        + ", target: [latency.p50<1s], acceptable: [latency.p50<2s], critical: [latency.p50<3s]}]}");
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "run @s.yaml",
                "sweep @s.yaml --set nodes=3,5",
                "compare @s.yaml --arm nodes=5",
                "saturate @s.yaml --precision 50% --most 100 --threshold latency.p50<1s",
                "diagnose @s.yaml",
                "tune @s.yaml --over options.heartbeatInterval=40ms,50ms --minimize latency.p50",
                "bench --suite @suite.yaml"
            })
    void aCommandReportsThem(String command) throws IOException {
        assertInEveryFormat(command + " --seeds 1..3");
    }

    @Test
    void storedRunsKeepThem() throws IOException {
        output("sweep @s.yaml --seeds 1..2 --out @whole");
        output("sweep @s.yaml --seeds 1..2 --shard 1/2 --out @one");
        output("sweep @s.yaml --seeds 1..2 --shard 2/2 --out @two");

        assertReported(output("merge @one @two --out @merged"));
        assertInEveryFormat("compare --stored @whole @merged");
    }

    @Test
    void baselinesReportThem() throws IOException {
        assertReported(output("baseline save @base.json --suite @suite.yaml --seeds 1..3"));
        assertInEveryFormat("baseline compare @base.json");
    }

    @Test
    void anExperimentReportsThem() {
        Scenario scenario = Scenario.fromYaml(SCENARIO);
        ExperimentResult result = Experiment.of(scenario)
                .compareWith(scenario.toBuilder().nodes(5).build())
                .run();

        assertReported(result.toString());
        assertThat(result.comparison().arms()).containsExactly("raft", "nodes=5");
    }

    @Test
    void theTitleOfASweepNamesWhatVaries() {
        assertThat(output("sweep raft --set protocol=raft,gossip --set duration=3s --seeds 1 --report @page.md"))
                .startsWith("raft | gossip, ");
        assertThat(directory.resolve("page.md")).content().contains("Sweep of raft, gossip over protocol");
    }

    private void assertInEveryFormat(String command) throws IOException {
        assertReported(output(command));
        assertNoted(output(command + " --summary"));
        String output = output(command + " --json --report @page.html");
        ObjectNode json = (ObjectNode) LockstepMapper.json()
                .readTree(output.lines()
                        .filter(line -> line.startsWith("{"))
                        .findFirst()
                        .orElseThrow());
        // runNotes has the same notes as data
        assertNoted(json.remove("notes").toString());
        assertReported(json.toString());
        // the page also lists the scenario, with its presetNotes
        assertReported(Files.readString(directory.resolve("page.html"))
                .replaceFirst("presetNotes:\\s+- assumed a version", ""));
    }

    /** The window is a detail, which a summary omits. */
    private static void assertReported(String output) {
        assertThat(output).containsOnlyOnce("for latency, throughput and costs");
        assertNoted(output);
    }

    private static void assertNoted(String output) {
        assertThat(output.replaceAll("\\s+", " "))
                .containsOnlyOnce("began outside the measurement window")
                .containsOnlyOnce("assumed a version")
                .containsPattern("assumed a version \\(in \\d+ runs\\)");
    }

    private String output(String command) {
        String[] args = Stream.of(command.split(" "))
                .map(word -> word.startsWith("@")
                        ? directory.resolve(word.substring(1)).toString()
                        : word)
                .toArray(String[]::new);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exitCode = Verbose.execute(
                args,
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        assertThat(exitCode).as(err.toString(StandardCharsets.UTF_8)).isZero();
        return out.toString(StandardCharsets.UTF_8);
    }
}
