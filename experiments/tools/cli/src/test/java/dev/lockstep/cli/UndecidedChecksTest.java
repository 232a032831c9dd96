package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.shared.ExitCode;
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

/** Wherever a run is judged, a check that came to no answer is named, and not counted as one that held. */
@Tag("ci")
class UndecidedChecksTest {

    private static final String TEXT = "never-marked is undecided for key 7 (";
    private static final String VERDICT = "no check failed, but UNDECIDED: ";

    @TempDir
    private Path folder;

    private String scenario = "";

    @BeforeEach
    void writeScenario() throws IOException {
        Path file = folder.resolve("open.yaml");
        Files.writeString(
                file,
                "name: open\n"
                        + "protocol: faulty\n"
                        + "nodes: 3\n"
                        + "clients: 2\n"
                        + "duration: 300ms\n"
                        + "workload: {closedLoop: {start: 0s}}\n"
                        + "options: {bug: UNDECIDED, at: 1}\n");
        scenario = file.toString();
    }

    @Test
    void aRunNamesThemInTextJsonAndReports() throws IOException {
        Path page = folder.resolve("page.md");
        Output text = execute("run", scenario, "--report", page.toString());
        JsonNode json = LockstepMapper.json().readTree(execute("run", scenario, "--json").out);

        assertThat(text.exitCode).isEqualTo(ExitCode.UNDECIDED);
        assertThat(text.out)
                .contains(TEXT, "gave up after 1,000 configurations\n", VERDICT + "never-marked\n")
                .doesNotContain("all checks held");
        assertThat(Files.readString(page))
                .contains(TEXT, VERDICT + "never-marked")
                .doesNotContain("all checks held");
        assertThat(json.path("undecided")).hasSize(1);
        assertThat(json.path("undecided").get(0).path("about").stringValue(null))
                .isEqualTo("key 7");
        assertThat(json.path("verdicts").path("never-marked").stringValue(null)).isEqualTo("UNDECIDED");
        assertThat(json.path("verdicts").path("progress").stringValue(null)).isEqualTo("HELD");
    }

    @Test
    void theScenarioCanMakeThemFailTheRun() {
        Output output = execute("run", scenario, "--set", "checks.undecided=FAIL", "--out", folder.toString());

        assertThat(output.exitCode).isEqualTo(1);
        assertThat(output.out)
                .contains("A CHECK FAILED\nviolation of never-marked at event ", "checks.undecided=FAIL\n");
        assertThat(execute("replay", folder.resolve("capsule-open-seed-1.json").toString()).out)
                .contains("\nreproduced: undecided for key 7");
    }

    @Test
    void anExplorationWithoutAnEnabledCheckSucceeds() {
        Output output = execute(
                "explore",
                scenario,
                "--set=checks={invariants: false, watchdog: null}",
                "--seeds=1..1",
                "--strategy=random",
                "--cover=none",
                "--out=" + folder);
        assertThat(output.out).contains("nothing was checked");
        assertThat(output.exitCode).as(output.out).isZero();
    }

    @Test
    void theSettingAlsoFailsARunThatChecksNothing() {
        Output output = execute(
                "run",
                scenario,
                "--set=checks={invariants: false, watchdog: null, undecided: FAIL}",
                "--out=" + folder);
        assertThat(output.exitCode).isEqualTo(1);
        assertThat(output.out).contains("nothing was checked; checks.undecided=FAIL");
    }

    @Test
    void anExplorationThatNeverDecidesACheckHasNoVerdictInItsShardsOrTheirMerge() {
        String[] explore = {"explore", scenario, "--seeds=1..2", "--strategy=random", "--cover=none"};
        for (Output output : List.of(
                execute(with(explore, "--shard=1/2", "--out=" + folder.resolve("a"))),
                execute(with(explore, "--shard=2/2", "--out=" + folder.resolve("b"), "--json")),
                execute("merge", folder + "/a", folder + "/b", "--out=" + folder.resolve("all")))) {
            assertThat(output.err).contains("no run decided never-marked");
            assertThat(output.exitCode).isEqualTo(2);
        }
    }

    @Test
    void aCheckThatThrowsGivesNoVerdictUnlessAnotherRunFails() {
        String bug = "--set=options.bug=CHECK_AT_END";
        String capsule = folder + "/capsule-open-seed-1.json";
        String out = "--out=" + folder;
        for (Output output : List.of(
                execute("run", scenario, bug, out),
                execute("replay", capsule),
                execute("replay", capsule, "--json"),
                execute("replay", "--all", folder.toString()),
                execute("shrink", capsule, out + "/shrunk"),
                execute("run", scenario, bug, "--trials=2", out + "/trials"),
                execute("sweep", scenario, bug + ",NONE", "--seeds=1..2", out + "/sweep"),
                execute("compare", "--stored", folder + "/sweep", folder + "/sweep"),
                execute(
                        "bench",
                        "--growth",
                        "--protocol=faulty",
                        bug,
                        "--condition=calm",
                        "--links=datagram",
                        "--set=nodes=3",
                        "--set=duration=2s"),
                execute(
                        "explore",
                        scenario,
                        bug,
                        "--seeds=1..1",
                        "--strategy=random",
                        "--cover=none",
                        out + "/found"))) {
            assertThat(output.err).as(output.out).contains("a check threw an exception, so the system has no verdict");
            assertThat(output.exitCode).isEqualTo(2);
        }
        assertThat(execute("sweep", scenario, bug + ",REPLICA", "--seeds=1..2", out + "/both").exitCode)
                .isEqualTo(1);
        assertThat(execute("compare", "--stored", folder + "/both", folder + "/both").exitCode)
                .isEqualTo(1);
    }

    @Test
    void trialsNameThemByTheirSeed() {
        Output text = execute("run", scenario, "--trials", "3");
        JsonNode json = LockstepMapper.json().readTree(execute("run", scenario, "--trials", "3", "--json").out);

        assertThat(text.exitCode).isEqualTo(ExitCode.UNDECIDED);
        assertThat(text.out)
                .contains("seed 1: " + TEXT, "; the same in 2 more\n")
                .endsWith(VERDICT + "some checks in 3 of 3 runs\n");
        assertThat(json.path("undecided").intValue(0)).isEqualTo(3);
        assertThat(json.path("undecidedRuns")).hasSize(3);
    }

    @Test
    void aSweepHasThemInItsTableItsRowsAndItsSummary() throws IOException {
        Path sweep = folder.resolve("sweep");
        String[] words = {"sweep", scenario, "--set", "options.bug=NONE,UNDECIDED", "--seeds", "1..2"};
        Output text = execute(with(words, "--out", sweep.toString()));
        JsonNode json = LockstepMapper.json().readTree(execute(with(words, "--json")).out);

        assertThat(text.exitCode).isEqualTo(ExitCode.UNDECIDED);
        assertThat(text.out)
                .contains("undecided", "options.bug=UNDECIDED, seed 1: " + TEXT, "; the same in 1 more\n")
                .endsWith(VERDICT + "some checks in 2 of 4 runs\n");
        assertThat(Files.readString(sweep.resolve("runs.csv"))).contains(",undecided,", ",never-marked,");
        assertThat(json.path("undecided").intValue(0)).isEqualTo(2);
        assertThat(json.path("cells").get(1).path("undecided").intValue(0)).isEqualTo(2);
    }

    @Test
    void storedSweepsThatAreComparedNameThem() {
        String sweep = folder.resolve("sweep").toString();
        execute("sweep", scenario, "--set", "options.bug=NONE,UNDECIDED", "--seeds", "1..2", "--out", sweep);
        Output text = execute("compare", "--stored", sweep, sweep);
        assertThat(text.err).isEmpty();
        assertThat(text.out).contains("\nUNDECIDED: never-marked in 2 of 4 runs of " + sweep + "\n");
        assertThat(LockstepMapper.json()
                        .readTree(execute("compare", "--stored", sweep, sweep, "--json").out)
                        .path("undecided")
                        .intValue(0))
                .isEqualTo(4);
    }

    @Test
    void searchesNameThem() throws IOException {
        Path page = folder.resolve("page.md");
        String[] saturate = {
            "saturate",
            scenario,
            "--set",
            "workload={openLoop: {rate: 100, start: 0s}}",
            "--seeds",
            "1..2",
            "--most",
            "200"
        };
        String[] tune = {"tune", scenario, "--minimize", "latency.p50", "--over", "nodes=3,4", "--seeds", "1..2"};
        for (String[] words : List.of(saturate, tune)) {
            Output text = execute(with(words, "--report", page.toString()));
            assertThat(text.exitCode).isEqualTo(ExitCode.UNDECIDED);
            assertThat(text.out)
                    .contains(", seed 1: " + TEXT)
                    .containsPattern(VERDICT + "some checks in (\\d+) of \\1 runs");
            assertThat(Files.readString(page)).contains(TEXT);
            JsonNode json = LockstepMapper.json().readTree(execute(with(words, "--json")).out);
            assertThat(json.path("undecided").intValue(0)).isPositive();
            assertThat(json.path("undecidedRuns")
                            .get(0)
                            .path("checks")
                            .get(0)
                            .path("about")
                            .stringValue(null))
                    .isEqualTo("key 7");
        }
    }

    @Test
    void theHistoryKeepsThem() {
        execute("run", scenario);
        execute("run", scenario, "--set", "options.bug=NONE");

        assertThat(execute("history").out).contains(" 1 undecided ", " passed ");
        JsonNode sessions = LockstepMapper.json().readTree(execute("history", "--json").out);
        String first = sessions.findValuesAsString("session").get(1);
        assertThat(execute("history", "show", first).out).contains("UNDECIDED: " + TEXT);
        assertThat(execute("history", "export", "--format", "csv").out).contains("undecidedChecks");
    }

    @Test
    void realThreadsNameThem() {
        Output output = execute("real", scenario);

        assertThat(output.exitCode).isEqualTo(ExitCode.UNDECIDED);
        assertThat(output.out)
                .contains("configurations (real threads)", "configurations (virtual time)", VERDICT + "never-marked")
                .doesNotContain("all checks held");
    }

    private static String[] with(String[] words, String... more) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of(more));
        return all.toArray(String[]::new);
    }

    private Output execute(String... args) {
        String[] words = List.of("replay", "compare", "explore", "merge", "shrink", "bench")
                        .contains(args[0])
                ? args
                : with(args, "--history", folder.resolve("history.duckdb").toString());
        ByteArrayOutputStream out = new CapturedOutput();
        ByteArrayOutputStream err = new CapturedOutput();
        int exitCode = Verbose.execute(
                words,
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        return new Output(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private record Output(int exitCode, String out, String err) {}
}
