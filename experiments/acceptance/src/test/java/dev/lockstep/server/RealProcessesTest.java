package dev.lockstep.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.cli.Verbose;
import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.sampling.LongerRuns;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Processes;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.real.ProcessMetric;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(value = OS.LINUX, disabledReason = "real processes need Linux")
@Timeout(120)
final class RealProcessesTest {
    private static final List<String> CHEAP_JVM = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

    @TempDir
    private Path directory;

    private String toy() {
        return """
            protocol: server
            nodes: 1
            clients: 1
            options:
              mainClass: org.example.toyserver.InspectingServer
              arguments: [toy.cfg, "${id}", "%s"]
              files: {toy.cfg: "server=${each.host}"}
              client: {className: org.example.toyserver.ToyClient, settings: {port: "7000"}}
              log: {leader: leading, forbidden: [checksum mismatch]}
              finalReads: 0s
            workload:
              closedLoop: {start: 0s, thinkTime: 20ms, operations: {keys: {count: 1}, writes: {put: 0, append: 1}}}
            duration: 1500ms
            """.formatted(directory.resolve("data"));
    }

    private RealRun prepare(String... assignments) {
        return RealRun.onProcesses(
                ScenarioTree.parse(toy()).with(List.of(assignments)).bind(),
                1,
                new Processes(CHEAP_JVM, directory.resolve("nodes")),
                Duration.ZERO);
    }

    private RealResult run(String... assignments) {
        return prepare(assignments).execute(ProgressListener.NONE);
    }

    @BeforeEach
    void writeTheScenario() throws IOException {
        Files.writeString(Path.of(file()), toy());
    }

    private String file() {
        return directory.resolve("toy.yaml").toString();
    }

    private String log() {
        try {
            return Files.readString(directory.resolve("nodes/node-0.log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --set=faults=[{crash: {node: 0, at: 1s}}]     | use kill instead, or add --crash-as-kill
            --set=faults=[{degrade: {at: 1s, loss: 0.1}}] | faults[0]=degrade
            --set=faults=[{diskFull: {node: 0, at: 1s}}]  | faults[0]=full disk
            --set=network.loss=0.1                        | network.loss must not be set
            --set=options.jars=[missing.jar]              | missing.jar
            --cryptography                                | --cryptography does not apply
            --transport=tcp                               | --transport does not apply
            --jvm-option=-Djdk.net.hosts.file=hosts       | must not be set for real processes
            --seeds=1..2                                  | a server on real processes requires a single run
            --storage=.                                   | must be a new or empty directory
            """)
    @Tag("ci")
    void whatProcessesCannotDoIsRejectedByName(String option, String message) {
        assertThat(real(2, option)).contains(message);
    }

    @Test
    @Tag("ci")
    void aCrashThatWipesTheDiskDoesNotBecomeAKill() {
        assertThat(
                        real(
                                2,
                                "--crash-as-kill",
                                "--set=faults=[{crash: {node: 0, at: 500ms, restartAfter: 100ms}}, {crash: {node: 0, at: 1s, disk: WIPE}}]"))
                .contains("crashes run as kills", "faults[1]=crash")
                .doesNotContain("add --crash-as-kill");
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void theLiveHeapOfAServerIsProbedUnlessTheLeakCheckIsOff() {
        String threshold = "--threshold=process.max.live_heap_mib<500";

        assertThat(real(0, threshold, "--set=options.finalReads=4s")).containsPattern("live heap +[\\d.]+ MiB");
        assertThat(real(0, "--threshold=process.max.threads<1000", "--set=options.finalReads=4s"))
                .contains("the leak check is off, because")
                .containsPattern("live heap .* not measured");
        assertThat(real(2, threshold, "--no-leak-check")).contains("remove --no-leak-check");
        assertThat(real(2, "--threshold=process.node1.live_heap_mib<500")).contains("only for servers");
        assertThat(real(2, "--threshold=resources.lock_waits_per_second<1")).contains("--in-process");
    }

    private String real(int exitCode, String... options) {
        ByteArrayOutputStream output = new CapturedOutput();
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        String[] arguments = Stream.concat(Stream.of("real", file(), "--history=none"), Stream.of(options))
                .toArray(String[]::new);
        assertThat(Verbose.execute(arguments, out, out)).as("%s", output).isEqualTo(exitCode);
        return output.toString(StandardCharsets.UTF_8);
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void aCorrectServerIsConfinedMeasuredAndPasses() {
        RealResult result = run(
                "options.finalReads=2s",
                "faults=[{pause: {node: 0, at: 200ms, lasts: 100ms}}, {partition: {groups: [[0], [1]], at: 500ms, lasts: 300ms}}]");

        assertThat(result.checks())
                .filteredOn(check -> check.status() == CheckStatus.PASSED)
                .extracting(CheckResult::name)
                .contains("linearizability", "final-reads", "forbidden-log-lines", "leader-logged");
        assertThat(List.of(ProcessMetric.HEAP, ProcessMetric.RESIDENT, ProcessMetric.THREADS))
                .allSatisfy(
                        metric -> assertThat(result.measures().get(metric.max()).doubleValue())
                                .isPositive());
        assertThat(log())
                .contains("toy: node-0 listens on its address: true", "binds only to its own loopback address");
        assertThat(directory.resolve("data")).doesNotExist();
        assertThat(new File(directory + "/nodes/node-0" + directory + "/data").list())
                .containsExactlyInAnyOrder("nio", "stream", "random");
    }

    @Test
    @Tag("slow")
    void aLostWriteIsFoundInBothRuns() {
        String output = LongerRuns.until(
                text -> text.contains("into the run on real processes"),
                Duration.ofMillis(1500),
                duration -> real(
                        1,
                        "--duration=" + duration.toMillis() + "ms",
                        "--set=options.properties.bug=primary-drops",
                        "--jvm-option=-XX:TieredStopAtLevel=1"));

        assertThat(output)
                .containsPattern("violation of linearizability .* on real processes")
                .containsPattern("violation of linearizability .* of virtual time")
                .doesNotContain("cover different parts");
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void aStoppedLeaderRunsItsHooksAndRestartsWithItsOverridesAndItsExitFails() {
        RealResult result = run(
                "duration=100s",
                "faults=[{stop: {node: leader, at: 200ms, restartAfter: 1500ms}}]",
                "overrides=[{nodes: [0], from: 1s, options: {properties: {release: two, bug: returns}}}]");

        assertThat(log()).containsSubsequence("release null", "stopping", "release two");
        assertThat(result.textOf(result.violations().get(0)))
                .contains("node-failed", "exits with status 0", "usage: toy");
    }

    @Test
    @Tag("slow")
    void aServerThatDoesNotStartIsReportedWithItsLog() {
        assertThatThrownBy(() -> run("options.properties.bug=binds-twice"))
                .isInstanceOf(UnsupportedGuestException.class)
                .hasMessageContainingAll("server 0 did not start", "Address already in use");
        assertThat(ProcessHandle.current().children().map(child -> Path.of("/proc/" + child.pid(), "cwd", "toy.cfg")))
                .noneMatch(Files::exists);
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void theLogOfAFailedStartKeepsItsLines() {
        assertThat(real(2, "--jvm-option=-Xmx1k")).contains("it has logged:\n    WARN ");
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void anInterruptedStartNamesTheNodeThatIsNotReady() throws Exception {
        Process lockstep = launch("--set=options.client.settings.port=7001");
        try {
            while (lockstep.children().count() < 3) {
                assertThat(lockstep.waitFor(50, TimeUnit.MILLISECONDS)).isFalse();
            }
            lockstep.toHandle().destroy();
            assertThat(lockstep.getErrorStream())
                    .asString(StandardCharsets.UTF_8)
                    .containsPattern("stopped before it began: (server 0 has bound no|client 1 could not read)");
        } finally {
            lockstep.destroyForcibly();
        }
    }

    @Test
    @Tag("slow")
    void datagramsCannotBypassALinkFault() {
        assertThatThrownBy(
                        () -> run("options.properties.udp=true", "faults=[{partition: {groups: [[0], [1]], at: 1s}}]"))
                .hasMessageContainingAll("UDP", "partition");
    }

    private Process launch(String option) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(ProcessHandle.current().info().command().orElseThrow());
        builder.command().addAll(CHEAP_JVM);
        builder.command()
                .addAll(List.of(
                        "-cp",
                        System.getProperty("java.class.path"),
                        Lockstep.class.getName(),
                        "real",
                        file(),
                        "--history=none",
                        "--duration=100s",
                        option));
        return builder.start();
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void aPausedServerDoesNotSurviveTheKillingOfLockstep() throws Exception {
        Process lockstep = launch("--set=faults=[{pause: {node: 0, at: 100ms}}]");
        List<ProcessHandle> children;
        try {
            while (lockstep.children().noneMatch(child -> state(child) == 'T')) {
                assertThat(lockstep.waitFor(50, TimeUnit.MILLISECONDS)).isFalse();
            }
            children = lockstep.children().toList();
        } finally {
            lockstep.destroyForcibly();
        }

        assertThat(children).as("the server, the client and the reaper").hasSize(3);
        // onExit would wait forever where no init process collects zombies
        while (!children.stream().allMatch(child -> state(child) == 'Z')) {
            assertThat(Thread.interrupted()).as("the test has timed out").isFalse();
            LockSupport.parkNanos(10_000_000);
        }
    }

    private static char state(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc/" + process.pid(), "stat"));
            return stat.charAt(stat.lastIndexOf(')') + 2);
        } catch (IOException gone) {
            return 'Z';
        }
    }
}
