package dev.lockstep.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.Verbose;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.metric.MetricRecorder;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.NodeLabel;
import dev.lockstep.metric.Request;
import dev.lockstep.metric.Signal;
import dev.lockstep.metric.Split;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.TwoLiars;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** {@code --export} and {@code --every}. In a command, {@code ~} stands for the temporary directory. */
@Tag("ci")
class ExportTest {
    private static final String SCENARIO =
            "{name: small, protocol: raft, nodes: 3, duration: 5s, workload: {openLoop: {rate: 50}}}";
    private static final List<String> KINDS = List.of("timeline", "requests", "traffic", "messages", "utilization");
    private static final String SWEEP = "sweep ~s.yaml --set nodes=3,5 --seeds 1..3";

    static final Metric ALL = Signal.of(Request.class).sum("all");
    static final NodeLabel PARITY = NodeLabel.of("parity", at -> at.node() % 2 == 0 ? "even" : "odd");

    @TempDir
    private Path directory;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @BeforeEach
    void writeScenario() throws IOException {
        Files.writeString(directory.resolve("s.yaml"), SCENARIO);
    }

    @Test
    void theExportsOfARunAgreeWithItsResult() throws IOException {
        Scenario scenario = Scenario.fromYaml(SCENARIO);
        RunResult plain = Runner.run(scenario, 1);
        MetricRegistry metrics = MetricRegistry.of(scenario);

        String json = execute(0, "run ~s.yaml --json --every 500ms" + all("a"));

        assertThat(json).contains(plain.fingerprint()).doesNotContain("timeline.csv");
        assertThat(column("a/timeline.csv", "seed")).hasSize(10);
        assertThat(sum("a/timeline.csv", "offeredPerSecond") / 2)
                .isEqualTo(column("a/requests.csv", "id").size());
        assertThat(sum("a/traffic.csv", "bytes"))
                .isEqualTo(sum("a/messages.csv", "bytes"))
                .isEqualTo(metrics.value(plain, "bytes").orElseThrow());
    }

    @ParameterizedTest
    @CsvSource({"run ~s.yaml", "sweep ~s.yaml --seeds 1..2", "compare ~s.yaml --arm nodes=5 --seeds 1..2"})
    void theTimelineHasTheMeasuredSignals(String command) throws IOException {
        String printed =
                execute(0, command + " --measure messages --measure " + ExportTest.class.getName() + ".ALL" + all("a"));

        assertThat(printed).doesNotContain("export repeated");
        assertThat(column("a/requests.csv", "status"))
                .filteredOn("succeeded"::equals)
                .hasSize((int) sum("a/timeline.csv", "all"));
        assertThat(column("a/messages.csv", "kind")).hasSize((int) sum("a/timeline.csv", "messages"));
    }

    @Test
    void eachArmHasItsOwnDefinitionOfASignalOrNoValue() {
        Scenario without = Scenario.fromYaml(SCENARIO);
        Metric doubled = Signal.of(Request.class, request -> 2).sum("all");
        List<Scenario> arms = List.of(
                MetricRegistry.measuring(without, MetricSelection.NONE.with(ALL)),
                MetricRegistry.measuring(without, MetricSelection.NONE.with(doubled)),
                without);
        TimelineColumns columns = new TimelineColumns(arms, List.of(), true, Split.NONE);

        double[] values = arms.stream()
                .mapToDouble(arm -> {
                    MetricRecorder recorder = new MetricRecorder(Split.NONE, columns.of(arm));
                    Run run = Runner.prepare(arm, 1);
                    run.record(recorder);
                    run.execute(ProgressListener.NONE);
                    return recorder.values().getOrDefault("all", Double.NaN).doubleValue();
                })
                .toArray();

        assertThat(values[1]).isPositive().isEqualTo(2 * values[0]);
        assertThat(values[2]).isNaN();
    }

    @Test
    void seedsAreExportedInOrderOnAnyNumberOfThreads() throws IOException {
        execute(0, "run ~s.yaml --seeds 1..4 --parallel 1" + all("a"));
        execute(0, "run ~s.yaml --seeds 1..4 --parallel 4" + all("b"));

        assertSameFiles("a", "b");
        assertThat(column("a/requests.csv", "seed")).isSorted().containsOnly("1", "2", "3", "4");
    }

    @Test
    void aResumedSweepRepeatsOnlyItsStoredRunsAndExportsTheSame() throws IOException {
        assertThat(execute(0, SWEEP + " --parallel 1 --out ~a" + all("a"))).doesNotContain("export repeated");
        Files.write(directory.resolve("a/runs.jsonl"), lines("a/runs.jsonl").subList(0, 2));
        Files.write(directory.resolve("a/runs.csv"), lines("a/runs.csv").subList(0, 3));

        assertThat(execute(0, SWEEP + " --parallel 3 --out ~a --resume" + all("b")))
                .contains("export repeated 2 runs");
        assertSameFiles("a", "b");
    }

    @Test
    void aStoredRunThatDoesNotRepeatIsNotExported() throws IOException {
        String sweep = "sweep ~s.yaml --seeds 1..3 --out ~a --resume";
        execute(0, sweep);
        String fingerprint = Runner.run(Scenario.fromYaml(SCENARIO), 2).fingerprint();
        for (String name : List.of("a/runs.jsonl", "a/runs.csv")) {
            Path file = directory.resolve(name);
            Files.writeString(file, Files.readString(file).replace(fingerprint, "0123456789abcdef"));
        }

        execute(2, sweep + all("b"));

        assertThat(errors()).contains("--export must repeat", "seed 2");
        assertThat(directory.resolve("b")).isEmptyDirectory();
    }

    @Test
    void theShardsTogetherHaveTheRowsOfTheSweep() throws IOException {
        execute(0, SWEEP + all("whole"));
        assertThat(execute(0, SWEEP + " --shard 1/2 --out ~a" + all("a"))).contains("only this shard's 3 runs");
        execute(0, SWEEP + " --shard 2/2 --out ~b" + all("b"));

        for (String file : List.of("/timeline.csv", "/requests.csv")) {
            assertThat(Stream.concat(
                                    lines("a" + file).stream(),
                                    lines("b" + file).stream().skip(1))
                            .sorted()
                            .toList())
                    .isEqualTo(lines("whole" + file).stream().sorted().toList());
        }
    }

    @Test
    void armsAreLabelledAndTheirNamesStayText() throws IOException {
        Files.writeString(directory.resolve("f.yaml"), SCENARIO.replace("small", "'=1+1'"));

        String printed = execute(
                0,
                "compare ~s.yaml ~f.yaml --seeds 1..2 --measure bytes --measure availability --export timeline=~t.html"
                        + all("a"));

        for (String kind : KINDS) {
            assertThat(column("a/" + kind + ".csv", "arm")).containsOnly("small", "'=1+1");
        }
        assertThat(sum("a/timeline.csv", "bytes")).isEqualTo(sum("a/traffic.csv", "bytes"));
        assertThat(printed)
                .contains("cannot be recorded over time: availability")
                .doesNotContain("export repeated");
        assertThat(directory.resolve("t.html")).content().contains("<html");
    }

    @Test
    void aFailedRunAndItsReplayExportUpToTheViolation() throws IOException {
        Files.writeString(
                directory.resolve("f.yaml"),
                TwoLiars.scenario().toBuilder().name("faulty").build().toYaml());
        String capsule = "~a/capsule-faulty-seed-1.json";

        assertThat(execute(1, "run ~f.yaml --out ~a" + all("a"))).contains("its data ends at");
        assertThat(execute(1, "replay " + capsule + all("b")))
                .contains("its data ends at")
                .doesNotContain("another run");

        assertSameFiles("a", "b");
        assertThat(column("a/messages.csv", "kind")).isNotEmpty();
    }

    @Test
    void realThreadsExportTheirOwnRequests() throws IOException {
        String json = execute(
                0,
                "real ~s.yaml --set protocol=gossip --set workload.openLoop.start=0s --duration 500ms --warm-up 0s --json --export requests=~r.csv");

        JsonNode invoked = LockstepMapper.json().readTree(json).requiredAt("/real/operations/invoked");
        assertThat(column("r.csv", "id")).hasSize(invoked.asInt(0));
    }

    @Test
    void anExportThatFailsCostsNoOtherFile() {
        // the report makes a directory of the first export's name
        execute(2, "run ~s.yaml --report ~t.csv/r.md --export timeline=~t.csv --export requests=~r.csv");

        assertThat(errors()).contains("t.csv was not written");
        assertThat(directory.resolve("r.csv")).isNotEmptyFile();
    }

    @Test
    void aDiskThatFailsDuringTheRunCostsOnlyTheExport() throws IOException {
        CommandSession session = new CommandSession(new Terminal(stream(out), stream(err)));
        List<ExportOption.Target> targets = List.of(
                new ExportOption.Target(ExportOption.Kind.REQUESTS, directory.resolve("a/r.csv")),
                new ExportOption.Target(ExportOption.Kind.TIMELINE, directory.resolve("b/t.csv")));
        Run run = Runner.prepare(Scenario.fromYaml(SCENARIO), 1);

        try (Exports exports = new Exports(session, targets, Split.NONE.every(Duration.ofSeconds(1)), Split.NONE)) {
            exports.begin(run.scenario(), 1);
            Files.move(directory.resolve("a"), directory.resolve("gone"));
            exports.attach(Map.of(), run.scenario(), run::record).add(run.execute(ProgressListener.NONE));
            exports.write();
            Files.move(directory.resolve("gone"), directory.resolve("a"));
        }

        assertThat(errors()).contains("r.csv was not written");
        assertThat(session.reports().exitCode(ExitCode.HELD)).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(directory.resolve("b/t.csv")).isNotEmptyFile();
    }

    @Test
    void aFileThatExhaustsTheHeapIsNamedAndTheNextOneIsWritten() {
        ReportFiles reports = new CommandSession(new Terminal(stream(out), stream(err))).reports();

        boolean isWritten = reports.attempt(Path.of("large.svg"), () -> {
            throw new OutOfMemoryError("Java heap space");
        });

        assertThat(isWritten).isFalse();
        assertThat(reports.attempt(Path.of("small.svg"), () -> {})).isTrue();
        assertThat(errors()).contains("large.svg was not written: out of memory", "the size of this file");
        assertThat(reports.exitCode(ExitCode.HELD)).isEqualTo(ExitCode.BAD_INPUT);
    }

    @Test
    void anInterruptedCommandLeavesNoFile() {
        CommandSession session = new CommandSession(new Terminal(stream(out), stream(err)));
        List<ExportOption.Target> targets = Stream.of(ExportOption.Kind.values())
                .map(kind -> new ExportOption.Target(kind, directory.resolve("a/" + kind + ".csv")))
                .toList();
        Run run = Runner.prepare(Scenario.fromYaml(SCENARIO), 1);

        try (Exports exports = new Exports(session, targets, Split.NONE.every(Duration.ofSeconds(1)), Split.NONE)) {
            exports.begin(run.scenario(), 2);
            exports.attach(Map.of(), run.scenario(), run::record).add(run.execute(ProgressListener.NONE));
            session.abandon();
            exports.write();
        }

        assertThat(directory.resolve("a")).isEmptyDirectory();
        assertThat(errors()).contains("not exported", "timeline.csv");
    }

    @Test
    void anExperimentThatDerivesItsRunsIsRejected() {
        execute(2, "run raft-wide-area --trials 1" + all("a"));

        assertThat(errors()).contains("derives its own runs");
        assertThat(directory.resolve("a")).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            run ~s.yaml --export timelin=~t.csv | did you mean timeline?
            run ~s.yaml --export ~t.csv | KIND=FILE
            run ~s.yaml --export requests=~t.html | must end in .csv
            run ~s.yaml --export timeline=~t.csv --export requests=~./t.csv | must name another file
            run ~s.yaml --export timeline=~t.html --report ~t.html | --report uses this one
            sweep ~s.yaml --export timeline=~a/runs.csv --out ~a | --out uses this one
            run ~s.yaml --export timeline=~s.yaml/t.csv | writable directory
            run ~s.yaml --export requests=~r.csv --export timeline=~t.csv --every 1us | rows=5,000,000
            sweep ~s.yaml --set nodes=3,5 --seeds 1..101 --export timeline=~t.csv --every 1ms | rows=1,010,000
            run ~s.yaml --export timeline=~t.csv --every 0s | must be positive
            run ~s.yaml --export traffic=~t.csv --every 1s | requires --export timeline
            real ~s.yaml --export utilization=~t.csv | requires a simulation
            real ~s.yaml --export traffic=~t.csv | requires a simulation
            compare raft pbft --export timeline=~t.csv | sweep raft --set protocol=raft,pbft --export
            compare --stored ~a ~b --every 1s | --stored
            replay --all ~a --export timeline=~t.csv | --all
            sweep queueing --set experiment.loads=[0.3],[0.6] --set experiment.laws=[M_M_1] --export timeline=~t.csv | experiment parameters
            """)
    void badInputIsRejectedBeforeAnyRun(String command, String message) {
        assertThat(execute(2, command)).isEmpty();
        assertThat(errors()).contains(message);
        assertThat(directory.toFile().list()).containsExactly("s.yaml");
    }

    @Test
    void thePageOfARunHasTheTableOfByAndItsFigureCountsMissedDeliveries() throws IOException {
        Files.writeString(
                directory.resolve("rumor.yaml"),
                "{protocol: rumor, nodes: 10, duration: 30s, workload: {rate: 3}, faults: [isolate: {node: 9, at: 0s}]}");

        execute(0, "run ~rumor.yaml --by node --plot ~cdf.html:cdf=delivery --report ~page.md");

        assertThat(directory.resolve("page.md")).content().contains("## By node", "leaves out the origin");
        assertThat(directory.resolve("cdf.html"))
                .content()
                .containsPattern("node 9 ends below 1: (\\d+) of \\1 deliveries never happened")
                .contains("9 more curves end below 1")
                .doesNotContain("node 0 ends below 1");
    }

    @Test
    void thePageOfARunSaysThatItCountsOnlyTheMeasurementWindow() {
        execute(0, "run ~s.yaml --report ~page.md");

        assertThat(directory.resolve("page.md")).content().containsPattern("\\d+ of \\d+ ok in the measurement window");
    }

    @Test
    void byPrintsATableAndSplitsTheExportsAndFigures() throws IOException {
        String text = execute(
                0,
                SWEEP + " --by role," + ExportTest.class.getName() + ".PARITY --export table=~table.csv"
                        + " --export traffic=~traffic.csv --export utilization=~use.csv --plot ~bytes.html:x=nodes,y=bytes"
                        + " --plot ~cdf.html:cdf=latency --report ~page.md");

        assertThat(text).containsPattern("5 +leader +(even|odd) ");
        assertThat(directory.resolve("page.md"))
                .content()
                .containsPattern("(?s)## By role and parity.*\\| 5 \\| leader \\| (even|odd) \\|");
        assertThat(lines("traffic.csv").getFirst()).isEqualTo("nodes,role,parity,seed,kind,messages,bytes");
        assertThat(sum("traffic.csv", "bytes")).isPositive().isEqualTo(sum("table.csv", "bytes"));
        assertThat(column("use.csv", "role")).contains("leader", "follower");
        assertThat(directory.resolve("bytes.html")).content().contains("leader");
        assertThat(directory.resolve("cdf.html")).content().contains("client", "odd");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run ~s.yaml",
                "run ~s.yaml --seeds 2",
                "sweep ~s.yaml --seeds 2",
                "compare ~s.yaml --arm nodes=5 --seeds 2"
            })
    void theJsonHasTheTableOfBy(String command) throws IOException {
        JsonNode rows = tableOfBy(command + " --by role --measure messages --report ~page.md");

        assertThat(rows.findValuesAsString("role")).contains("leader", "follower", "client");
        assertThat(rows)
                .allSatisfy(row ->
                        assertThat(row.at("/values/messages/value").asDouble()).isPositive());
        assertThat(directory.resolve("page.md")).content().containsOnlyOnce("## By role");
    }

    @Test
    void aGroupsLatencyIsUnreliableIfItDependsOnTheLeadersRegion() throws IOException {
        Files.writeString(directory.resolve("s.yaml"), """
                protocol: raft
                nodes: 3
                network: {topology: {regions: {names: [us-east-1, us-east-2, us-west-2]}}}
                workload: {openLoop: {rate: 30}}
                duration: 5s
                """);

        JsonNode rows = tableOfBy("sweep ~s.yaml --seeds 3 --by region --measure latency.p50,messages");

        assertThat(marks(rows, "latencyP50Millis")).containsExactly("unreliable", "unreliable", "unreliable");
        assertThat(marks(rows, "messages")).containsOnly("");
        assertThat(errors()).contains("* unreliable interval: the value depends on the region");
    }

    @Test
    void aGroupHasOnlyTheCliffsOfItsOwnRequests() throws IOException {
        // the median of all requests is near the gap between fast reads and slow writes
        Files.writeString(directory.resolve("s.yaml"), """
                protocol: raft
                nodes: 3
                options: {reads: {mode: LEASE}}
                disk: {fsync: 10ms}
                workload: {openLoop: {rate: 50}, readShare: 0.5}
                duration: 5s
                """);
        String sweep = "sweep ~s.yaml --seeds 3 --measure latency.p50 --by ";

        assertThat(marks(tableOfBy(sweep + "role"), "latencyP50Millis")).containsExactly("unreliable");
        assertThat(marks(tableOfBy(sweep + "kind"), "latencyP50Millis")).containsExactly("", "");
    }

    private JsonNode tableOfBy(String command) {
        return LockstepMapper.json().readTree(execute(0, command + " --json")).at("/tables/by/rows");
    }

    private static List<String> marks(JsonNode rows, String metric) {
        return rows.findValues(metric).stream()
                .map(value -> value.path("mark").asString(""))
                .toList();
    }

    @Test
    void byRejectsWhatItCannotSplit() {
        Map.of(
                        "run ~s.yaml --by rol", "did you mean role?",
                        "run ~s.yaml --by region", "needs a network with regions",
                        "run ~s.yaml --by role --measure downtimeSeconds", "--by cannot split downtimeSeconds",
                        "run ~s.yaml --export table=~t.csv", "requires --by",
                        "run ~s.yaml --plot ~d.svg:cdf=delivery", "spreads no items",
                        "saturate ~s.yaml --by role", "--by")
                .forEach((command, message) -> {
                    execute(2, command);
                    assertThat(errors()).contains(message);
                });
    }

    private static String all(String subdirectory) {
        return KINDS.stream()
                .map(kind -> " --export " + kind + "=~" + subdirectory + "/" + kind + ".csv")
                .reduce("", String::concat);
    }

    private void assertSameFiles(String one, String other) {
        KINDS.forEach(kind -> assertThat(directory.resolve(one + "/" + kind + ".csv"))
                .hasSameBinaryContentAs(directory.resolve(other + "/" + kind + ".csv")));
    }

    private List<String> lines(String file) throws IOException {
        return Files.readAllLines(directory.resolve(file));
    }

    private List<String> column(String file, String name) throws IOException {
        List<String> lines = lines(file);
        int index = List.of(lines.get(0).split(",", -1)).indexOf(name);
        return lines.stream().skip(1).map(line -> line.split(",", -1)[index]).toList();
    }

    private double sum(String file, String name) throws IOException {
        return column(file, name).stream().mapToDouble(Double::parseDouble).sum();
    }

    private String execute(int exitCode, String command) {
        out.reset();
        err.reset();
        String[] words = Stream.of(command.split(" ", -1))
                .map(word -> word.replace("~", directory + File.separator))
                .toArray(String[]::new);
        assertThat(Verbose.execute(words, stream(out), stream(err)))
                .as(this::errors)
                .isEqualTo(exitCode);
        return out.toString(StandardCharsets.UTF_8);
    }

    private String errors() {
        return err.toString(StandardCharsets.UTF_8);
    }

    private static PrintStream stream(ByteArrayOutputStream bytes) {
        return new PrintStream(bytes, true, StandardCharsets.UTF_8);
    }
}
