package dev.lockstep.cli.study;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.cli.Verbose;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.golden.Golden;
import dev.lockstep.scenario.FastCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class BenchCommandTest {

    private static final Golden GOLDEN = Golden.of(BenchCommandTest.class);

    private static final String SUITE =
            """
            cases:
              - name: quick-echo
                category: latency
                scenario: %1$s
                target: [latency.p99<1us]
                acceptable: [latency.p99<1s]
                critical: [latency.p99<2s]
              - name: impossible
                category: stress
                scenario: %1$s
                target: [latency.p99<1us]
                acceptable: [latency.p99<2us]
                critical: [latency.p99<3us]
            """.formatted(FastCluster.yaml("{protocol: echo, nodes: 3, clients: 2, duration: 3s}"));

    @TempDir
    private Path folder;

    private String suite = "";

    @BeforeEach
    void writeSuite() throws IOException {
        suite = Files.writeString(folder.resolve("suite.yaml"), SUITE).toString();
    }

    @Test
    void aCaseHasARowWithItsGradeAndItsFiguresBesideTheirBounds() {
        Output output = execute("bench", "--suite", suite, "--seeds", "1..2");
        assertThat(output.err).isEmpty();
        assertThat(output.exitCode).isEqualTo(1);
        assertThat(output.out).containsSubsequence("impossible", "MISSED", "quick-echo", "acceptable");
        GOLDEN.verify("two cases", CapturedOutput.stable(output.out, folder));
        assertThat(execute("bench", "--suite", suite, "--case", "quick-echo").exitCode)
                .isZero();
    }

    @Test
    void aMeasuredMetricIsShownForEachCaseAndAbsentWhereItsProtocolLacksIt() throws IOException {
        Files.writeString(Path.of(suite), SUITE.replaceFirst("\"echo\"", "\"raft\""));

        assertThat(execute("bench", "--suite", suite, "--seeds=1", "--measure=elections", "--summary").out)
                .containsPattern("(?m)^ *quick-echo +\\d")
                .containsPattern("(?m)^ *impossible +[–-] *$");
    }

    @Test
    void theRunsOfAnotherDurationAreSavedAndExported() throws IOException {
        Path timeline = folder.resolve("timeline.csv");
        Path out = folder.resolve("out");
        execute(
                "bench",
                "--suite",
                suite,
                "--seeds=1",
                "--duration=5s",
                "--out=" + out,
                "--export=timeline=" + timeline);

        assertThat(Files.readAllLines(out.resolve("runs.csv"))).hasSize(1 + 2);
        assertThat(Files.readAllLines(timeline)).hasSize(1 + 2 * 5);
    }

    @Tag("ci")
    @Test
    void theBaselineOfASuiteWithARealCaseSaysThatItGotNoFurtherSeeds() throws IOException {
        Files.writeString(Path.of(suite), """
                cases:
                  - {name: simulated, category: latency, scenario: {protocol: echo, duration: 3s}}
                  - {name: real, category: latency, real: true, scenario: {protocol: echo, duration: 3s, workload: {openLoop: {rate: 50}}}}
                """);

        assertThat(execute("baseline", "save", folder.resolve("mixed.json").toString(), "--suite", suite).out)
                .contains("none were added");
    }

    @Test
    void realCasesRejectTheOptionsThatNeedASimulation() throws IOException {
        Files.writeString(Path.of(suite), SUITE.replace("category: stress", "category: stress\n    real: true"));

        for (String option : List.of("--threshold=latency.p99<1s", "--export=timeline=" + folder.resolve("t.csv"))) {
            assertThat(execute("bench", "--suite", suite, option).err).contains("real cases");
        }
    }

    @Test
    void aListRejectsTheOptionsOfRuns() {
        for (String option :
                List.of("--measure=throughput", "--out=" + folder.resolve("out"), "--export=timeline=t.csv")) {
            for (String mode : List.of("--list", "--growth")) {
                assertThat(execute("bench", mode, option).err).contains("cannot be combined with " + mode);
            }
        }
    }

    @Test
    void theTableFitsIntoATerminalOf100Columns() {
        assertThat(execute("bench", "--suite", suite, "--quick", "--summary")
                        .out
                        .lines())
                .allSatisfy(line -> assertThat(line.length()).isLessThanOrEqualTo(100));
    }

    @Test
    void casesCanBeListedWithWhatTheyShow() {
        Output output = execute("bench", "--list", "--category", "scalability");
        assertThat(output.exitCode).isZero();
        assertThat(output.out)
                .startsWith(" case ")
                .containsPattern(" scalability +\n +raft-1-server +what one server gives to 512 clients")
                .doesNotContain("coordination");
        assertThat(execute("bench", "--list", "--category", "scalability", "--json").out)
                .startsWith(
                        "{\"cases\":[{\"name\":\"raft-1-server\",\"category\":\"scalability\",\"protocol\":\"raft\"")
                .contains("\"takesMinutes\":false,\"target\":[")
                .endsWith("}]}\n");
    }

    @Test
    void boundsCanBeReplacedByAFile() throws IOException {
        Path targets = Files.writeString(folder.resolve("targets.yaml"), "quick-echo: {target: [latency.p99<1s]}");
        Output output =
                execute("bench", "--suite", suite, "--quick", "--targets", targets.toString(), "--case", "quick-echo");
        assertThat(output.out).contains("grades       1 target, 0 acceptable, 0 critical, 0 MISSED");
        Files.writeString(targets, "quick-ehco: {}");
        assertMistake(
                "the case quick-ehco is unknown, did you mean quick-echo?",
                "bench",
                "--suite",
                suite,
                "--targets",
                targets.toString());
    }

    @Tag("slow")
    @Tag("full")
    @Test
    void aCaseThatIsRunAloneTellsWhatItTookAndIsNotPartOfTheQuickOnes() throws Exception {
        Files.writeString(Path.of(suite), SUITE.replace("category: latency", "alone: true\n    category: latency"));
        assertThat(execute("bench", "--suite", suite, "--quick").out)
                .containsPattern("^impossible: .*seeds 1..2\n")
                .doesNotContain("quick-echo");
        Output output = executeInNewJvm("bench", "--suite", suite, "--quick", "--case", "quick-echo", "--verbose");
        assertThat(output.exitCode).as(output.err).isZero();
        assertThat(output.out)
                .containsPattern("^quick-echo: .*; 1\\s+long-running, with only the first seed\n")
                .containsPattern("(?s)Long runs.*growth")
                .contains("1 of 1 run in");
        JsonNode run = LockstepMapper.json()
                .readTree(executeInNewJvm("bench", "--suite", suite, "--case", "quick-echo", "--json").out)
                .get("longRuns")
                .get(0);
        assertThat(run.get("name").stringValue(null)).isEqualTo("quick-echo");
        assertThat(run.get("heap").get("mebibytes")).hasSize(100);
    }

    @Tag("ci")
    @Test
    void aSlowedClusterIsToldWhatMayHelpWithACommandThatTriesIt() {
        Output output = execute(
                "bench",
                "--case",
                "raft-replication",
                "--seeds",
                "1",
                "--set",
                "costs={receiveMessage: 2ms}",
                "--json");
        JsonNode first = LockstepMapper.json()
                .readTree(output.out)
                .get("recommendations")
                .get(0);
        assertThat(first.get("limit").stringValue(null)).isEqualTo("CPU");
        assertThat(first.get("evidence").stringValue(null))
                .containsPattern("the busiest CPU was busy (9\\d|100)\\.\\d %");
        String change = first.get("proposal").get("assignments").get(0).stringValue(null);
        assertThat(first.get("command").stringValue(null))
                .contains("bench --case raft-replication --set \"costs={receiveMessage: 2ms}\" --set " + change);
        assertThat(execute("bench", "--case", "raft-replication", "--seeds", "1", "--set", change).err)
                .isEmpty();
    }

    @Test
    void figuresGoIntoACsvFileWithTheirBounds() throws IOException {
        Path csv = folder.resolve("figures.csv");
        execute("bench", "--suite", suite, "--quick", "--csv", csv.toString());
        assertThat(Files.readAllLines(csv)).hasSize(3);
        GOLDEN.verify("CSV file", Files.readString(csv));
        assertMistake("must be in a writable directory", "bench", "--suite", suite, "--csv", suite + "/figures.csv");
    }

    @Test
    void jsonOutputIsOneObjectAndNothingElse() {
        Output output = execute("bench", "--suite", suite, "--quick", "--json");
        assertThat(output.out.lines()).hasSize(1);
        JsonNode report = LockstepMapper.json().readTree(output.out);
        assertThat(report.at("/tables/grades/rows/1/values/grade").stringValue(null))
                .isEqualTo("acceptable");
        assertThat(report.get("seeds").stringValue(null)).isEqualTo("1..2");
    }

    @Test
    void mistakesAreToldInOneLine() {
        assertMistake("--protocol rfat is unknown, did you mean raft?", "bench", "--protocol", "rfat");
        assertMistake("suite", "bench", "--suite", folder.resolve("none.yaml").toString());
        assertMistake("--parallel 0 must be between 1 and 1024", "bench", "--parallel", "0");
    }

    private static void assertMistake(String message, String... args) {
        Output output = execute(args);
        assertThat(output.exitCode).isEqualTo(2);
        assertThat(output.out).isEmpty();
        assertThat(output.err.lines()).hasSize(1);
        assertThat(output.err).contains(message);
    }

    private static Output execute(String... args) {
        ByteArrayOutputStream out = new CapturedOutput();
        ByteArrayOutputStream err = new CapturedOutput();
        int exitCode = Verbose.execute(
                args,
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        return new Output(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /** A long run forces a hundred full collections, which are slow in a heap that other tests have filled. */
    private Output executeInNewJvm(String... args) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Lockstep.class.getName()));
        command.addAll(List.of(args));
        Path err = folder.resolve("err.txt");
        Process process =
                new ProcessBuilder(command).redirectError(err.toFile()).start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Output(process.waitFor(), out, Files.readString(err));
    }

    private record Output(int exitCode, String out, String err) {}
}
