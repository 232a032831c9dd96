package dev.lockstep.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.cli.Verbose;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.sampling.LongerRuns;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RealResult;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

@Tag("slow")
class RealCommandTest {

    /** More than any planted failure needs. */
    private static final int ENOUGH_OPERATIONS = 20;

    private static final String[] SHORT = {
        "real", "echo-test", "--set", "workload.openLoop.start=0s", "--set", "duration=400ms"
    };

    @TempDir
    private Path results;

    @Test
    void realThreadsArePrintedBesideVirtualTime() {
        Output output = executeUntilServed();
        assertThat(output.exitCode).as(output.err).isZero();
        assertThat(output.out.lines())
                .first()
                .asString()
                .startsWith("echo-test: echo, 3 nodes")
                .endsWith("seed 1, on real threads");
        assertThat(output.out)
                .contains("real threads", "virtual time", "latency p99, ms", "node 2", "JVM total")
                .containsSubsequence(
                        "all checks held",
                        "CPU per replica",
                        "heap per replica",
                        "operations invoked",
                        "real / virtual")
                .contains("including the state of the checks", "No verdict on memory leaks")
                .doesNotContain("total CPU per operation");
    }

    @Tag("full")
    @Test
    void aFaultOutsideTheWindowIsNotedOnceForBothRuns() {
        Output output = execute(
                "--warm-up=0s",
                "--set",
                "duration=1s",
                "--set",
                "window.until=400ms",
                "--set",
                "faults=[{crash: {node: 2, at: 500ms}}]");
        assertThat(output.out)
                .as(output.err)
                .containsPattern("note: 1 fault began outside the measurement window.*impact\\R")
                .containsOnlyOnce("began outside the measurement window");
    }

    @Tag("full")
    @Test
    void anEtcdPresetRunsWithANoteOnItsWorkerThreads(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("etcd.yaml"),
                "{preset: etcd-3.5, duration: 400ms, options: {initialState: {term: 1, leader: 0}},"
                        + " workload: {openLoop: {start: 0s}}}");
        Output output = run("real", file.toString(), "--warm-up=0s");
        assertThat(output.exitCode).as(output.err).isZero();
        assertThat(output.out).containsPattern("note: replication.workerThreads added no threads.*on real threads");
    }

    @Tag("full")
    @Test
    void theWarmUpDoesNotInflateTheMessagesPerOperation() {
        Output output = execute("--warm-up=800ms", "--set", "duration=1s", "--json");
        RealResult real = LockstepMapper.json()
                .bind(LockstepMapper.json().readTree(output.out).path("real"), RealResult.class);
        Map<String, Number> values = MetricValues.of(real.asRunResult());
        long successes =
                real.succeededPerSecond().stream().mapToLong(Long::longValue).sum();

        assertThat(successes).isGreaterThan(real.operations().succeeded());
        assertThat(values)
                .containsEntry(
                        "messagesPerOperation",
                        values.getOrDefault("messages", 0).doubleValue() / successes);
    }

    /** No event fits in a datagram, so only push-pull spreads them. The partition starts fallback pings. */
    @Tag("full")
    @Test
    void theExtensionsOfSwimRunOverTcp(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("serf.yaml"), """
            preset: memberlist-lan
            nodes: 3
            settings: {ProbeInterval: 100ms, ProbeTimeout: 30ms, PushPullInterval: 100ms, UDPBufferSize: 1}
            workload: {openLoop: {rate: 20}}
            faults: [{partition: {groups: [[0], [1]], at: 0s, lasts: 1s}}]
            duration: 2s
            """);
        ByteArrayOutputStream out = new CapturedOutput();
        PrintStream stream = new PrintStream(out, true, StandardCharsets.UTF_8);
        String[] arguments = {
            "real",
            file.toString(),
            "--transport=tcp",
            "--warm-up=0s",
            "--history=none",
            "--out=" + directory.resolve("out")
        };

        assertThat(Verbose.execute(arguments, stream, stream))
                .as(() -> out.toString(StandardCharsets.UTF_8))
                .isZero();
        JsonNode real = LockstepMapper.json()
                .readTree(Files.readString(directory.resolve("out/run.json")))
                .path("real");
        assertThat(real.at("/messages/Sync/messages").asLong(0)).isPositive();
        assertThat(real.at("/messages/Syn/messages").asLong(0)).isPositive();
        assertThat(real.at("/measures/userEventsRepaired").asDouble(0)).isPositive();
    }

    @Test
    void aPortInUseLeavesNoFolderBehind(@TempDir Path parent) {
        try (MetricsServer other = new MetricsServer(InetAddress.getLoopbackAddress(), 0)) {
            Output output = execute(
                    "--metrics-port=" + other.port(),
                    "--storage=" + parent.resolve("logs"),
                    "--out=" + parent.resolve("out"));

            assertThat(output.err).contains("cannot be used");
            assertThat(parent).isEmptyDirectory();
        }
    }

    @Tag("full")
    @Test
    void aPoolOfThreadsServesAllReplicas() {
        assertThat(execute("--pool", "2").out).contains("400ms, seed 1, on real threads", "2 threads for all replicas");
    }

    @Tag("full")
    @Test
    void theWarmUpIsPartOfTheWorkload() {
        Output output = execute("--set", "workload.openLoop.start=200ms", "--json");
        JsonNode real = LockstepMapper.json().readTree(output.out).get("real");
        assertThat(real.get("measuredFromSeconds").doubleValue(0)).isEqualTo(0.25);
    }

    @Tag("full")
    @Test
    void aWarmUpOfItsOwnComesFirstUnlessOneIsGiven() {
        assertThat(execute().out).contains("warmed up for ");
        assertThat(execute("--warm-up", "50ms").out).doesNotContain("warmed up");
    }

    @Tag("full")
    @Test
    void whatWasNotMeasuredIsLeftBlank() {
        assertThat(execute("--set", "clients=0").out)
                .containsPattern("latency p99, ms +\n")
                .contains("There is nothing to compare");
    }

    @Test
    void aViolationInVirtualTimeIsNoComparison() {
        assertThat(execute("--set", "options.breakAfter=200").out)
                .contains("The runs cover different parts of the scenario: 0.4 s on real threads");
    }

    @Test
    void aCrossedThresholdIsNamedDespiteJson() {
        Output output = execute("--json", "--warm-up", "0s", "--threshold", "throughput>1000000000");
        assertThat(output.exitCode).isEqualTo(1);
        assertThat(output.err).contains("throughput>1000000000");
    }

    @Tag("full")
    @Test
    void whatIsAskedForIsKept(@TempDir Path folder) throws IOException {
        Path page = folder.resolve("real.html");
        Output output = execute(
                "--set",
                "duration=1500ms",
                "--out",
                folder.toString(),
                "--flame-graph",
                folder.resolve("flames.html").toString(),
                "--report",
                page.toString(),
                "--warm-up",
                "0s",
                "--threshold",
                "throughput>1000000000");
        assertThat(output.exitCode).as("a threshold was crossed").isEqualTo(1);
        assertThat(output.out).contains("threshold    throughput>1000000000", "report       " + page);
        assertThat(Files.readString(page)).contains("on real threads", "Resources", "JVM total");
        assertThat(folder.resolve("flames.html"))
                .content(StandardCharsets.UTF_8)
                .contains("CPU: ", "Allocation: ");
        assertThat(folder.resolve("run.json")).content(StandardCharsets.UTF_8).contains("SAFEPOINTS");
        List<String> lines = Files.readAllLines(folder.resolve("resources.csv"));
        assertThat(lines.get(0)).startsWith("seconds,process_cpu_cores,");
        assertThat(lines).hasSizeGreaterThanOrEqualTo(2);
        assertThat(LockstepMapper.json()
                        .readTree(Files.readString(folder.resolve("run.json")))
                        .at("/real/samples"))
                .hasSize(lines.size() - 1);
    }

    @Test
    void messagesMayGoOverTcpAndStorageIntoFiles(@TempDir Path folder) {
        Output output = execute("--transport", "tcp", "--storage", folder.toString());
        assertThat(output.exitCode).as(output.err).isZero();
        assertThat(output.out).contains("messages over TCP, storage in " + folder);
        assertThat(folder.resolve("node-2.log")).exists();
        assertThat(execute("--storage", folder.toString()).err).contains("already used with seed 1");
        assertThat(execute("--storage", folder.toString(), "--seed", "2").err).contains("safety is not checked: ");
    }

    @Tag("full")
    @Test
    void jsonOutputHasBothSides() {
        JsonNode comparison = LockstepMapper.json().readTree(executeUntilServed("--json").out);
        assertThat(comparison.at("/real/operations/succeeded").asLong(0)).isPositive();
        assertThat(comparison.at("/real/resources/replicas")).hasSize(3);
        assertThat(comparison.at("/virtual/result/operations/succeeded").asLong(0))
                .isPositive();
    }

    @Test
    void aViolationOnTheRecordIsFoundWhenTheRunIsOver() {
        Output output = executeUntilServed("--set", "options.breakAfter=5");
        assertThat(output.exitCode).isEqualTo(1);
        assertThat(output.out).contains("answer-limit", "into the run on real threads", "A CHECK FAILED");
    }

    @Test
    void aNodeThatFailsIsAViolation() {
        Output output = executeUntilServed("--set", "options.throwAfter=3");
        assertThat(output.exitCode).isEqualTo(1);
        assertThat(output.out)
                .contains("node-failed", "planted failure", "into the run on real threads", "A CHECK FAILED");
    }

    @Tag("full")
    @Test
    void faultsBehindTheEndAreLeftOutAndSaidSo() {
        Output output = execute(
                "--set",
                "duration=2s",
                "--duration",
                "400ms",
                "--set",
                "faults=[{pause: {node: 0, at: 100ms, lasts: 50ms}}, {pause: {node: 1, at: 1s, lasts: 50ms}}]");
        assertThat(output.exitCode).isZero();
        assertThat(output.err.lines()).singleElement().asString().contains("omitted", "node 1");
        assertThat(output.out).contains("pause node 0").doesNotContain("pause node 1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--duration 0s         | --duration 0s: duration=0s must be above 0",
                "--duration soon       | lockstep: --duration soon: duration=soon must be a duration",
                "--warm-up 400ms       | lockstep: --warm-up 400ms must be at least 0s and shorter than the run, 400ms",
                "--warm-up=-1s         | lockstep: --warm-up -1s must be at least 0s and shorter than the run, 400ms",
                "--warm-up later       | --warm-up later: ",
                "--metrics-port 99999  | lockstep: --metrics-port 99999 cannot be used: ",
                "--transport pigeon    | MEMORY, TCP",
                "--when-full drop_oldest | --when-full requires --inbox",
                "--inbox 0 | --inbox 0 must be at least 1",
                "--no-sampling --metrics-port 0 | --no-sampling cannot be combined with",
                "--flame-graph . | must be a file, but is a directory",
                "--pool 0              | lockstep: --pool 0 must be at least 1",
                "--set faults.0.slow.node=0 --set faults.0.slow.at=0s --set faults.0.slow.lasts=1s --set"
                        + " faults.0.slow.cpuFactor=0.5 | faults[0].slow.cpuFactor=0.5 must be at least 1",
            })
    void whatCannotBeRunIsRefused(String arguments, String message) {
        Output output = execute(arguments.trim().split(" "));
        assertThat(output.exitCode).as(output.out).isEqualTo(2);
        assertThat(output.err).contains(message);
        assertThat(output.out).isEmpty();
    }

    @Tag("full")
    @Test
    void noThreadIsLeft() {
        Set<Thread> before = threads();
        execute();
        execute("--set", "options.throwAfter=3");
        execute("--pool", "2");
        assertThat(threads().stream().filter(thread -> !before.contains(thread)))
                .as("threads of runs that have ended")
                // all simulations share this timer, which ends by itself when idle
                .filteredOn(thread -> !thread.getName().equals("lockstep-callback-watch"))
                .noneMatch(thread -> thread.getName().startsWith("lockstep"));
    }

    private static Set<Thread> threads() {
        return Thread.getAllStackTraces().keySet().stream().collect(Collectors.toSet());
    }

    private Output executeUntilServed(String... more) {
        return LongerRuns.until(this::hasDoneItsWork, Duration.ofMillis(400), duration -> {
            Stream<String> options = Stream.of("--duration=" + duration.toMillis() + "ms", "--out=" + results);
            return execute(Stream.concat(Stream.of(more), options).toArray(String[]::new));
        });
    }

    /** Returns whether the last run found a violation, or served enough operations and decided its checks. */
    private boolean hasDoneItsWork(Output output) {
        assertThat(output.exitCode).as(output.err).isIn(0, 1);
        JsonNode real = LockstepMapper.json()
                .readTree(contentOf(results.resolve("run.json").toFile(), StandardCharsets.UTF_8))
                .path("real");
        boolean isDecided = !real.path("checks").findValuesAsString("status").contains(CheckStatus.UNDECIDED.name());
        return !real.path("violations").isEmpty()
                || (isDecided && real.at("/operations/succeeded").asLong(0) >= ENOUGH_OPERATIONS);
    }

    private static Output execute(String... more) {
        return run(Stream.concat(Stream.of(SHORT), Stream.of(more)).toArray(String[]::new));
    }

    private static Output run(String... arguments) {
        ByteArrayOutputStream out = new CapturedOutput();
        ByteArrayOutputStream err = new CapturedOutput();
        int exitCode = Verbose.execute(
                arguments,
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        return new Output(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private record Output(int exitCode, String out, String err) {}
}
