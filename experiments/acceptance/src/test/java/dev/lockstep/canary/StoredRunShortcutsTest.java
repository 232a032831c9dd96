package dev.lockstep.canary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.Verbose;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.history.HistoryStore;
import dev.lockstep.metric.Sent;
import dev.lockstep.metric.Signal;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.protocol.Metric;
import dev.lockstep.recording.HistoryFiles;
import dev.lockstep.recording.SpooledSession;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.serve.LabServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A result that is read back from the run database has the verdict of the live one, and its command repeats it. */
@Tag("slow")
@Tag("canary")
class StoredRunShortcutsTest {

    private static final HttpClient CLIENT = HttpClient.newHttpClient();
    private static final Path RELEASED = Path.of("src/test/resources/released");
    private static final String BOUND = "latency.p50<15ms";
    private static final String CROSSED = "A THRESHOLD WAS CROSSED";
    private static final Pattern COMMAND = Pattern.compile("<pre[^>]*>\\s*lockstep ([^<]*)<");
    private static final Pattern WORD = Pattern.compile("'([^']*)'|\"([^\"]*)\"|(\\S+)");

    static final Metric TRAFFIC = Signal.of(Sent.class).sum("traffic").lowerIsBetter();

    @TempDir
    private Path folder;

    private record Ended(int exitCode, String out, String err) {}

    @Test
    void aCrossedThresholdIsInEveryViewOfARunAndInItsCommand() throws Exception {
        assertThat(record("run", scenario(Defect.NONE), "--threshold", BOUND).exitCode)
                .isZero();
        String healthy = newest();
        assertThat(record("run", scenario(Defect.TEN_TIMES_SLOWER), "--threshold", BOUND).exitCode)
                .isEqualTo(1);
        String slow = newest();
        scenario(Defect.WRONG_READS);

        assertThat(verdict(healthy)).isEqualTo("passed");
        assertThat(report(healthy + "/0")).contains("met: ").doesNotContain(CROSSED);
        assertThat(repeat(healthy + "/0")).isZero();
        assertThat(verdict(slow)).isEqualTo("threshold crossed");
        assertThat(report(slow + "/0")).contains(CROSSED, "CROSSED: ");
        assertThat(repeat(slow + "/0")).isEqualTo(1);
        assertThat(record("history", "export", "--failed", "--format", "jsonl").out)
                .hasLineCount(1)
                .contains(slow);

        String shown = record("history", "show").out;
        assertThat(shown).contains("threshold crossed", BOUND + "  CROSSED");
        String command = shown.lines()
                .filter(line -> line.startsWith("repeat"))
                .findFirst()
                .orElseThrow();
        assertThat(repeat(command.substring(command.indexOf("run ")), slow + "/0"))
                .isEqualTo(1);

        assertThat(report(healthy + "/0&with=" + slow + "/0"))
                .contains("p99 latency (ms)", "B: thresholds crossed", ">crossed threshold<")
                .doesNotContain("A: thresholds", "metricsRevision");
    }

    @Test
    void aFailedRunIsRepeatedAndItsThresholdIsNotMet() throws Exception {
        record("run", scenario(Defect.WRONG_READS), "--threshold", BOUND, "--out=" + folder.resolve("out"));

        assertThat(verdict(newest())).isEqualTo("1 failed");
        assertThat(report(newest() + "/0")).contains("NOT EVALUATED").doesNotContain("met: ");
        assertThat(repeat(newest() + "/0")).isEqualTo(1);
    }

    @Test
    void eachTrialHasItsOwnOutcome() throws Exception {
        record("run", scenario(Defect.TEN_TIMES_SLOWER), "--trials=2", "--threshold", BOUND);

        assertThat(tones(newest())).containsExactly("BAD", "BAD");
        assertThat(repeat(newest() + "/1")).isEqualTo(1);
    }

    @Test
    void eachRunOfASweepHasItsOwnOutcomeAndSettings() throws Exception {
        String windowed = BOUND + " over 1s";
        record(
                "sweep",
                scenario(Defect.NONE),
                "--set=options.defect=TEN_TIMES_SLOWER,NONE",
                "--set=network.loss=0.001",
                "--seed=2",
                "--threshold",
                windowed,
                "--out",
                folder.resolve("out").toString());
        String sweep = newest();

        assertThat(tones(sweep)).containsExactly("BAD", "GOOD");
        assertThat(tones(sweep + "&notPassed=yes")).containsExactly("BAD");
        assertThat(tones(sweep + "&from=1")).containsExactly("GOOD");
        assertThat(record("history", "show").out).containsOnlyOnce("checks passed, crossed " + windowed);
        assertThat(repeat(sweep + "/0")).isEqualTo(1);
        assertThat(repeat(sweep + "/1")).isZero();
        assertThat(report(sweep + "/1"))
                .contains("its session (sweep): threshold crossed")
                .doesNotContain(CROSSED);
    }

    @Test
    void theProbesOfASearchCrossItsBoundsWithoutFailingIt() throws Exception {
        Ended live = record(
                "saturate",
                scenario(Defect.NONE),
                "--set=costs.receiveMessage=2ms",
                "--seeds=1",
                "--precision=50%",
                "--threshold",
                "latency.p50<15ms");
        String search = newest();

        assertThat(live.exitCode).as(live.toString()).isZero();
        assertThat(verdict(search)).isEqualTo("passed");
        assertThat(record("history", "export", "--failed", "--format", "jsonl").out)
                .isEmpty();
        List<String> tones = tones(search);
        assertThat(tones).contains("GOOD", "BAD");
        for (int run = 0; run < tones.size(); run++) {
            boolean isMet = tones.get(run).equals("GOOD");
            assertThat(repeat(search + "/" + run)).isEqualTo(isMet ? 0 : 1);
        }
    }

    @Test
    void aSuiteRecordsTheBoundsThatFailIt() throws Exception {
        Subject slow = new Subject(
                ScenarioTree.read(Path.of(scenario(Defect.TEN_TIMES_SLOWER))).bind(), BOUND, folder);

        assertThat(record("bench", "--suite", slow.suite(), "--seeds=1").exitCode)
                .isEqualTo(1);
        assertThat(report(newest() + "/0")).contains(CROSSED);
        assertThat(repeat(newest() + "/0")).isEqualTo(1);
    }

    @Test
    void aRegressionFailsItsSessionAlthoughEachRunPassed() throws Exception {
        Path file = Path.of(scenario(Defect.NONE));
        String suite = new Subject(ScenarioTree.read(file).bind(), Subject.NO_BOUND, folder).suite();
        String baseline = folder.resolve("baseline.json").toString();
        record("baseline", "save", baseline, "--suite", suite, "--seeds=1..5");
        record("baseline", "compare", baseline);
        assertThat(verdict(newest())).isEqualTo("passed");

        System.setProperty(CanaryProtocol.DEFECT, Defect.TEN_TIMES_SLOWER.name());
        try {
            assertThat(record("baseline", "compare", baseline).exitCode).isEqualTo(1);
        } finally {
            System.clearProperty(CanaryProtocol.DEFECT);
        }
        assertThat(verdict(newest())).isEqualTo("failed");
        assertThat(report(newest() + "/0")).contains("its session (baseline compare): failed");
    }

    @Test
    void aSessionHasTheVerdictThatItRecordedInsteadOfOneFromItsRuns() throws Exception {
        record(
                "run",
                scenario(Defect.NONE),
                "--set=checks={invariants: false, linearizability: false, watchdog: null}");
        replaceInSpool("\"status\":\"WAIVED\"", "\"status\":\"PASSED\"");
        assertThat(verdict(newest())).isEqualTo("passed");

        record("run", scenario(Defect.NONE));
        replaceInSpool("\"status\":\"PASSED\"", "\"status\":\"UNDECIDED\"");
        assertThat(verdict(newest())).isEqualTo("undecided");
    }

    @Test
    void aKilledSessionHasNoPassAndItsUnrecordedThresholdsAreUnknown() throws Exception {
        record("run", scenario(Defect.TEN_TIMES_SLOWER), "--threshold", BOUND);
        replaceInSpool("(?s)\\{\"thresholds\":.*", "");

        assertThat(verdict(newest())).isEqualTo("broken off");
        assertThat(report(newest() + "/0")).contains("their outcome is unknown", "broken off");
    }

    @Test
    void aKilledSweepListsItsFinishedRunsAndIsNoPassEvenAfterItsReport() throws Exception {
        record("sweep", scenario(Defect.NONE), "--seeds=1..3");
        replaceInSpool("(?s)\\{\"run\":\\{\"number\":2.*", "");
        JsonNode early = json("/api/session?id=" + newest());
        record("sweep", scenario(Defect.NONE), "--seeds=1..3");
        replaceInSpool("(?s)\\{\"verdict\":\\{\"status.*", "");

        assertThat(early.at("/verdict/text").asString("")).isEqualTo("broken off");
        assertThat(early.get("hasReport").asBoolean(false)).isFalse();
        assertThat(tones(early.at("/session/session").asString(""))).containsExactly("GOOD", "GOOD");
        assertThat(verdict(newest())).isEqualTo("broken off");
        assertThat(get("/report?session=" + newest())).containsSubsequence("(sweep): broken off", "all checks held");
    }

    @Test
    void theThresholdsOfAnEarlierReleaseAreUnknownAndNoCommandIsOffered() throws Exception {
        try (FileSystem zip = FileSystems.newFileSystem(RELEASED.resolve("formats/8bb952b/history.zip"))) {
            Files.copy(zip.getPath("history/history.duckdb"), database());
        }
        JsonNode sessions = json("/api/sessions").get("sessions");

        assertThat(sessions).isNotEmpty();
        for (JsonNode session : sessions) {
            String page = report(session.get("session").asString("") + "/0");
            assertThat(page).contains("their outcome is unknown", "No command repeats this run");
            assertThat(COMMAND.matcher(page).find()).isFalse();
            assertThat(tones(session.get("session").asString("")))
                    .hasSize(session.get("runs").asInt(0));
        }
        assertThat(record("history", "show").out).containsPattern("thresholds +unknown");
    }

    @Test
    void aRunOfAnEarlierRevisionNamesItsCommitAndOffersNoCommand() throws Exception {
        record("run", "raft", "--set=duration=2s");
        replaceInSpool(
                "\"runtimeRevision\":" + RuntimeRevision.LATEST + ",\"plugIns", "\"runtimeRevision\":9,\"plugIns");

        assertThat(report(newest() + "/0"))
                .contains("No command repeats this run", RuntimeRevision.text(9))
                .doesNotContain("but runs in revision")
                .doesNotContainPattern(COMMAND);
    }

    @Test
    void aCommandMeasuresTheMetricOfItsThreshold() throws Exception {
        record("run", scenario(Defect.NONE), "--measure", getClass().getName() + ".TRAFFIC", "--threshold=traffic<1");

        assertThat(repeat(newest() + "/0")).isEqualTo(1);
    }

    @Test
    void aCommandLoadsThePlugInsOfItsRun() {
        String jar = RELEASED.resolve("protocol.jar").toString();
        record("run", "released-example", "--set=duration=2s", "--with", jar);
        String shown = record("history", "show", "--with", jar).out;
        String command = shown.lines()
                .filter(line -> line.startsWith("repeat"))
                .findFirst()
                .orElseThrow();

        Ended again = execute(words(command.substring(command.indexOf("run ")) + " --json"), "none");
        assertThat(shown)
                .contains(LockstepMapper.json()
                        .readTree(again.out)
                        .get("fingerprint")
                        .asString(""));
        assertThat(record("history", "show").out).contains("No command repeats this run", "protocol.jar");
    }

    @Test
    void anExperimentsRunIsRepeatedWithItsParametersOrNotAtAll() throws Exception {
        record(
                "sweep",
                "queueing",
                "--set=experiment.loads=[0.3]",
                "--set=experiment.laws=[M_M_1]",
                "--set=experiment.arrivals=2000",
                "--seed=3");
        assertThat(repeat(newest() + "/0")).isZero();

        record("run", "raft-election", "--trials=2");
        assertThat(report(newest() + "/1")).contains("No command repeats this run", "ended it early");
    }

    @Test
    void aCommandDoesNotReadAFileThatHasChanged() throws Exception {
        Path trace = Files.writeString(folder.resolve("trace.csv"), "at_s,kind,key\n1.0,put,a\n");
        record("run", scenario(Defect.NONE), "--set", "workload={trace: {csv: '" + trace + "'}}");
        Files.writeString(trace, "at_s,kind,key\n1.0,put,a\n1.5,put,b\n");
        assertThat(repeat(newest() + "/0")).isZero();

        // the database embeds a trace, but only names other files, such as the jar of a server
        record("run", scenario(Defect.NONE), "--set", "name='" + trace + "'");
        assertThat(repeat(newest() + "/0")).isZero();
        Files.delete(trace);
        assertThat(report(newest() + "/0")).contains("No command repeats this run", "have changed since");
    }

    @Test
    void aGateOnTrendsDoesNotPassWhatItDidNotExamine() throws Exception {
        record("run", scenario(Defect.NONE));
        replaceInSpool("\"finishedAt\":\"[^T]*", "\"finishedAt\":\"2020-01-01");
        assertThat(record("history", "trends", "--fail-on=worse").exitCode).isEqualTo(4);
        record("run", scenario(Defect.NONE));
        String[] gate = {"history", "trends", "--fail-on=worse", "--measure=latencyP50Millis"};
        assertThat(record(gate)).extracting(Ended::exitCode, Ended::err).containsExactly(0, "");

        assertThat(record("history", "trends", "--fail-on=worse", "--scenario=misspelled").exitCode)
                .isEqualTo(2);
        assertThat(record("history", "trends", "--fail-on=worse", "--measure=recoveryMaxSeconds").exitCode)
                .isEqualTo(2);

        record("run", scenario(Defect.TEN_TIMES_SLOWER));
        assertThat(record(gate).exitCode)
                .as("an edited scenario begins a new trend")
                .isEqualTo(4);

        record("run", scenario(Defect.NONE));
        replaceInSpool("\\{\"run\":\\{", "{\"corrupted\":{");
        assertThat(record(gate).exitCode).isEqualTo(2);
    }

    /** Writes the scenario, always to the same file. */
    private String scenario(Defect defect) throws IOException {
        String text = """
                protocol: canary
                nodes: 3
                clients: 2
                duration: 3s
                network: {topology: {mesh: {delay: 2ms}}}
                workload: {openLoop: {rate: 10, start: 1s, operations: {keys: {count: 2}}}}
                options: {defect: %s}
                """.formatted(defect);
        return Files.writeString(folder.resolve("scenario.yaml"), text).toString();
    }

    private Path database() {
        return folder.resolve("history.duckdb");
    }

    /** Edits the sessions that are not yet imported. */
    private void replaceInSpool(String pattern, String replacement) throws IOException {
        try (Stream<Path> files = Files.list(new HistoryFiles(database()).spool())) {
            for (Path file : files.toList()) {
                String text = Files.readString(file);
                assertThat(text).containsPattern(pattern);
                Files.writeString(file, text.replaceAll(pattern, replacement));
            }
        }
    }

    private Ended record(String... words) {
        return execute(List.of(words), database().toString());
    }

    private static Ended execute(List<String> words, String history) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exitCode = Verbose.execute(
                Stream.concat(words.stream(), Stream.of("--history", history)).toArray(String[]::new),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        Ended ended = new Ended(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
        assertThat(exitCode).as(ended.toString()).isIn(words.contains("trends") ? List.of(0, 1, 2, 4) : List.of(0, 1));
        return ended;
    }

    private String newest() throws Exception {
        return json("/api/sessions").at("/sessions/0/session").asString("");
    }

    /** Returns the verdict of a session, which must be the same in each view. */
    private String verdict(String session) throws Exception {
        String text =
                json("/api/sessions").get("verdicts").get(session).get("text").asString("");
        assertThat(record("history", "show", session).out.lines().findFirst().orElseThrow())
                .endsWith("   " + text);
        assertThat(record("history").out)
                .containsPattern(session.substring(session.lastIndexOf('-') + 1) + ".* " + text + " ");
        return text;
    }

    /** Executes the command on the page of a run, requires the run's fingerprint, and returns the exit code. */
    private int repeat(String run) throws Exception {
        String page = report(run);
        Matcher command = COMMAND.matcher(page);
        assertThat(command.find())
                .as(page.substring(page.lastIndexOf("Run it again")))
                .isTrue();
        return repeat(
                command.group(1)
                        .replace("&lt;", "<")
                        .replace("&gt;", ">")
                        .replace("&quot;", "\"")
                        .replace("&#39;", "'"),
                run);
    }

    private int repeat(String command, String run) throws Exception {
        Path scratch = Files.createTempDirectory(folder, "again");
        HistoryFiles history = new HistoryFiles(scratch.resolve("history.duckdb"));
        List<String> words = words(command);
        words.add("--out=" + scratch);
        Ended again = execute(words, history.store().toString());
        assertThat(Files.readString(SpooledSession.files(history).get(0)))
                .as(command)
                .contains("\"fingerprint\":\"" + fingerprint(run) + '"');
        return again.exitCode;
    }

    private String fingerprint(String run) {
        try (HistoryStore store = HistoryStore.open(database())) {
            return String.valueOf(store.run(run).orElseThrow().run().fingerprint());
        }
    }

    /** Returns the colour of each run's outcome in the list of a session's runs. */
    private List<String> tones(String session) throws Exception {
        JsonNode table = json("/api/session?id=" + session).get("table");
        int outcome = table.get("columns").findValuesAsString("header").indexOf("outcome");
        return table.get("rows")
                .valueStream()
                .map(row -> row.get(outcome).get("tone").asString(""))
                .toList();
    }

    private static List<String> words(String command) {
        List<String> words = new ArrayList<>();
        for (Matcher word = WORD.matcher(command); word.find(); ) {
            words.add(word.group(word.group(1) != null ? 1 : word.group(2) != null ? 2 : 3));
        }
        return words;
    }

    private String report(String run) throws Exception {
        return get("/report?run=" + run).replaceAll("(?s)<(script|style)\\b.*?</\\1>", "");
    }

    private JsonNode json(String path) throws Exception {
        return LockstepMapper.json().readTree(get(path));
    }

    private String get(String path) throws Exception {
        LabServer.Settings settings = new LabServer.Settings("127.0.0.1", 0, new HistoryFiles(database()), 1, null);
        try (LabServer server = new LabServer(settings, List.of(), Map.of(), complaint -> {})) {
            HttpResponse<String> response = CLIENT.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
                            .header("Authorization", "Bearer " + server.token())
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            return response.body();
        }
    }
}
