package dev.lockstep.cli.study;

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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

@Tag("ci")
class BaselineCommandTest {

    private static final String SUITE = """
            cases:
              - name: quick-echo
                category: latency
                scenario: {protocol: echo, nodes: 3, clients: 2, duration: 3s}
                target: []
                acceptable: []
                critical: []
            """;

    @TempDir
    private Path folder;

    private String suite = "";

    @BeforeEach
    void writeSuite() throws IOException {
        suite = Files.writeString(folder.resolve("suite.yaml"), SUITE).toString();
    }

    @Test
    void theHistoryNamesTheSuiteAndTheBaselineInsteadOfTheFirstCase() {
        execute("baseline", "save", "first", "--suite", suite, "--seeds", "1..2");
        execute("baseline", "compare", "first");

        assertThat(execute("history", "--json").out)
                .contains("\"subject\":\"first\"")
                .doesNotContain("\"subject\":\"quick-echo");
    }

    @Test
    void aProtocolsGridIsSavedAndComparedWithItsRunsExportsAndReports() throws IOException {
        String file = folder.resolve("before.json").toString();
        for (List<String> command : List.of(
                List.of("save", file, "echo", "--set=nodes=3,5", "--duration=2s", "--seeds=1"),
                List.of("compare", file))) {
            Path out = folder.resolve(command.get(0));
            Path timeline = folder.resolve(command.get(0) + ".csv");
            Path report = folder.resolve(command.get(0) + ".md");
            List<String> words = new ArrayList<>(List.of("baseline"));
            words.addAll(command);
            words.addAll(List.of("--out=" + out, "--export=timeline=" + timeline, "--report=" + report));

            Output output = execute(words.toArray(String[]::new));
            assertThat(output.exitCode).as(output.err).isZero();
            assertThat(Files.readAllLines(out.resolve("runs.csv"))).hasSize(1 + 2);
            assertThat(Files.readAllLines(timeline)).hasSize(1 + 2 * 2);
            assertThat(Files.readString(report)).contains("gates on");
        }
    }

    @Test
    void aScenarioInJsonIsAnInputAndTakesNoOptionsOfSuites() throws IOException {
        String json = Files.writeString(folder.resolve("my.json"), "{\"protocol\": \"echo\", \"duration\": \"2s\"}")
                .toString();

        assertThat(execute("baseline", "save", "first", json, "--seeds=1").exitCode)
                .isZero();
        assertMistake("must not replace", "baseline", "save", json, json);
        assertMistake("--case cannot be combined with SCENARIO", "baseline", "save", "first", json, "--case=a");
        assertMistake(
                "--suite cannot be combined with SCENARIO", "baseline", "compare", "first", json, "--suite", suite);
    }

    @Test
    void aBaselineIsComparedExactlyAndARegressionHasAnExitCode() throws IOException {
        Path file = folder.resolve("baseline.json");
        Output saved = execute("baseline", "save", file.toString(), "--suite", suite);
        assertThat(saved.exitCode).isZero();
        assertThat(saved.out).contains("baseline     " + file);
        Output same = execute("baseline", "compare", file.toString());
        assertThat(same.exitCode).isZero();
        assertThat(same.out)
                .containsPattern("quick-echo +unchanged")
                .contains("1 of 1 case has unchanged fingerprints; no case is worse");
        // as if the default network had become slower, in the stored copy that runs without the suite
        String text = withoutSuite(file);
        Files.writeString(
                file,
                text.replace(
                        "\"written\":{", "\"written\":{\"network\":{\"topology\":{\"mesh\":{\"delay\":\"9ms\"}}},"));
        Output worse = execute("baseline", "compare", file.toString());
        assertThat(worse.exitCode).isEqualTo(1);
        assertThat(worse.out)
                .containsPattern("quick-echo +changed with (\\d+) of \\1 seeds")
                .containsPattern("quick-echo +p50 latency \\(ms\\) +0\\.48\\d* +18[\\d.]* .* WORSE")
                .containsPattern("default +network.topology.mesh.delay was .* and is now 9ms: quick-echo")
                .contains("WORSE in 1");
        JsonNode json = LockstepMapper.json().readTree(execute("baseline", "compare", file.toString(), "--json").out);
        assertThat(json.get("regression").booleanValue(false)).isTrue();
    }

    @Test
    void onlyHeadlineMetricsGateUnlessOthersAreSelected() throws IOException {
        String file = folder.resolve("baseline.json").toString();
        assertThat(execute("baseline", "save", file, "--suite", suite).out)
                .containsPattern("gates on +operationsPerSecond, ");
        lowerMessages(Path.of(file), Path.of(file));

        Output listed = execute("baseline", "compare", file);
        assertThat(listed.exitCode).isZero();
        assertThat(listed.out).containsPattern("messages[a-z ]* 1 .* worse, not gated");
        JsonNode json = LockstepMapper.json().readTree(execute("baseline", "compare", file, "--json").out);
        assertThat(json.at("/tables/changes/rows"))
                .filteredOn(row -> row.at("/values/remark").asString("").equals("worse, not gated"))
                .extracting(row -> row.at("/labels/metric").asString(""))
                .containsExactly("messages sent");
        assertThat(execute("baseline", "compare", file, "--all-metrics").exitCode)
                .isEqualTo(1);
        assertThat(execute("baseline", "compare", file, "--measure", "messages").exitCode)
                .isEqualTo(1);
        assertMistake("no value of outageMaxSeconds", "baseline", "compare", file, "--measure", "outageMaxSeconds");
        assertMistake("cannot be combined", "baseline", "compare", file, "--measure", "messages", "--all-metrics");

        for (String choice : List.of("--all-metrics", "--measure=messages")) {
            execute("baseline", "save", file, "--suite", suite, choice);
            lowerMessages(Path.of(file), Path.of(file));
            assertThat(execute("baseline", "compare", file).exitCode).as(choice).isEqualTo(1);
        }
    }

    /** Makes a metric that is no headline look worse now. */
    private static void lowerMessages(Path baseline, Path target) throws IOException {
        Files.writeString(target, Files.readString(baseline).replaceAll("\"messages\":[\\d.E]+", "\"messages\":1"));
    }

    @Test
    void anEditedSuiteNamesItsAddedRemovedAndEditedCases() throws IOException {
        String file = folder.resolve("baseline.json").toString();
        String one = SUITE.replace("cases:\n", "");
        Files.writeString(Path.of(suite), SUITE + one.replace("quick-echo", "former"));
        execute("baseline", "save", file, "--suite", suite, "--seeds", "1");
        assertThat(execute("baseline", "compare", file, "--suite", suite).out)
                .contains("2 of 2 cases have unchanged")
                .doesNotContain("edited", "is now", " in the baseline, ");

        Files.writeString(
                Path.of(suite),
                SUITE.replace("quick-echo", "fresh")
                        + one.replace("nodes: 3", "network: {topology: {mesh: {delay: 9ms}}}, nodes: 3"));
        Output edited = execute("baseline", "compare", file, "--suite", suite);
        assertThat(edited.exitCode).isEqualTo(1);
        assertThat(edited.out)
                .containsPattern("added .*: fresh")
                .containsPattern("removed .*: former")
                .containsPattern("edited +network.* now 9ms: quick-echo")
                .contains("WORSE in 1 of 1");

        Files.writeString(Path.of(suite), SUITE.replace("quick-echo", "fresh"));
        assertMistake("--suite must have a case of the baseline", "baseline", "compare", file, "--suite", suite);
    }

    @Test
    void theValuesOfIgnoredSettingsAreNotStored() throws IOException {
        Path file = folder.resolve("baseline.json");
        Files.writeString(
                Path.of(suite),
                SUITE.replace("protocol: echo", "preset: etcd, settings: {initial-cluster-token: hunter2}"));
        execute("baseline", "save", file.toString(), "--suite", suite, "--seeds", "1");

        assertThat(file).content().contains("initial-cluster-token").doesNotContain("hunter2");
        assertThat(execute("baseline", "compare", file.toString()).out)
                .contains("1 of 1 case has unchanged")
                .doesNotContain("is now");
    }

    @Test
    void aBaselineHasANameInTheHistory() {
        assertThat(execute("baseline", "list").out).contains("no saved baselines");
        assertMistake(
                "baseline=before is unknown: there are no saved baselines; 'lockstep baseline save before' creates one",
                "baseline",
                "compare",
                "before");
        Output saved = execute("baseline", "save", "before", "--suite", suite, "--seeds", "1..2");
        assertThat(saved.err).isEmpty();
        assertThat(saved.out).contains("baseline     before\n");
        assertThat(execute("baseline", "compare", "before").out).contains("1 of 1 case has unchanged fingerprints");
        assertThat(execute("baseline", "list").out).containsPattern("before +20\\S+ .* 1 +1\\.\\.2");
        JsonNode list = LockstepMapper.json().readTree(execute("baseline", "list", "--json").out);
        assertThat(list.get("baselines").get(0).get("name").stringValue(null)).isEqualTo("before");
        assertMistake("baseline=befor is unknown, did you mean before?", "baseline", "compare", "befor");
    }

    /** Returns the text of a baseline as if it named no suite, so that its stored copy runs. */
    private static String withoutSuite(Path baseline) throws IOException {
        return Files.readString(baseline).replaceFirst(",\"suite\":\\{[^}]*}", "");
    }

    @Test
    void whatCannotBeComparedIsToldInOneLine() throws IOException {
        Path file = folder.resolve("baseline.json");
        execute("baseline", "save", file.toString(), "--suite", suite, "--seeds", "1..2");
        String text = withoutSuite(file);
        Files.writeString(file, text.replace("\"formatVersion\":6", "\"formatVersion\":99"));
        assertMistake("has formatVersion=99, written by lockstep ", "baseline", "compare", file.toString());
        Files.writeString(file, text.replace("\"protocol\":\"echo\"", "\"protocol\":\"ehco\""));
        assertMistake("case quick-echo: protocol=ehco", "baseline", "compare", file.toString());
        Files.writeString(
                file, text.replace("\"costs\":null,", "").replace("\"formatVersion\":6", "\"formatVersion\":1"));
        assertThat(execute("baseline", "compare", file.toString()).exitCode).isZero();
        assertMistake(
                "has no CPU measurements to compare with", "baseline", "compare", file.toString(), "--repeat", "5");
    }

    @Test
    void mistakesAreToldInOneLine() {
        assertMistake("baseline must be followed by save, compare or list", "baseline");
        String none = folder.resolve("none.json").toString();
        assertMistake("none.json cannot be read: there is no such file", "baseline", "compare", none);
        assertMistake(
                "must be a file in a writable directory",
                "baseline",
                "save",
                folder.resolve("none").resolve("x.json").toString());
        assertMistake("must contain only letters, digits, dots, dashes", "baseline", "save", folder.toString());
        assertMistake("--repeat 3 must be 0, or from 5 to 1000", "baseline", "save", "x", "--repeat", "3");
        assertMistake("--tolerance much must be a percentage", "baseline", "compare", "x", "--threshold", "much");
    }

    private void assertMistake(String message, String... args) {
        Output output = execute(args);
        assertThat(output.exitCode).isEqualTo(2);
        assertThat(output.out).isEmpty();
        assertThat(output.err.lines()).hasSize(1);
        assertThat(output.err).contains(message);
    }

    /** Runs a command with a history of its own. */
    private Output execute(String... args) {
        List<String> words = new ArrayList<>(List.of(args));
        if (words.size() > 1) {
            words.add(2, "--history");
            words.add(3, folder.resolve("history.duckdb").toString());
        }
        ByteArrayOutputStream out = new CapturedOutput();
        ByteArrayOutputStream err = new CapturedOutput();
        int exitCode = Verbose.execute(
                words.toArray(String[]::new),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        return new Output(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private record Output(int exitCode, String out, String err) {}
}
