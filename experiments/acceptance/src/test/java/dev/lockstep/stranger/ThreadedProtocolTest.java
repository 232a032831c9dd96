package dev.lockstep.stranger;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.cli.Verbose;
import dev.lockstep.cluster.TestCluster;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.property.Simulations;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.example.journal.JournalProtocol;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A protocol whose replicas are threaded guests, through the Java API and the commands. */
@Tag("ci")
class ThreadedProtocolTest {
    private final ClassLoader usual = Thread.currentThread().getContextClassLoader();

    @TempDir
    private Path directory;

    @BeforeEach
    void addProtocol() throws IOException {
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.writeString(services.resolve(Protocol.class.getName()), JournalProtocol.class.getName());
        Thread.currentThread()
                .setContextClassLoader(
                        new URLClassLoader(new URL[] {directory.toUri().toURL()}, usual));
    }

    @AfterEach
    void removeProtocol() {
        Thread.currentThread().setContextClassLoader(usual);
    }

    private static String yaml(String more) {
        return "{name: journal, protocol: journal, nodes: 1, clients: 1, duration: 1s,"
                + " workload: {openLoop: {start: 0s, stop: 500ms, rate: 100, operations: {readShare: 0}}}, " + more
                + "}";
    }

    private String file(String more) throws IOException {
        return Files.writeString(directory.resolve("journal.yaml"), yaml(more)).toString();
    }

    private static String execute(int exitCode, String... words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int actual = Verbose.execute(words, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
        assertThat(actual).as(out.toString(UTF_8) + err.toString(UTF_8)).isEqualTo(exitCode);
        return out.toString(UTF_8);
    }

    @Test
    void aLeakInAStaticFieldOfAGuestIsNamedWithoutChangingTheRun() {
        String yaml = "{protocol: journal, nodes: 1, clients: 1, duration: 5m, options: {bug: LEAK},"
                + " workload: {openLoop: {rate: 4, operations: {readShare: 0, keys: {count: 5}}}}, checks: {leaks: true}}";
        RunResult leaking = Runner.run(Scenario.fromYaml(yaml), 1);
        RunResult unchecked = Runner.run(Scenario.fromYaml(yaml.replace("true", "false")), 1);

        assertThat(leaking.violations())
                .singleElement()
                .satisfies(violation -> assertThat(violation.detail()).contains("JournalServer.SEEN", "Request"));
        assertThat(leaking.fingerprint()).isEqualTo(unchecked.fingerprint());
    }

    @Test
    void groupsOfGuestsPassEveryCheck() {
        RunResult result = Runner.run(
                Scenario.fromYaml(yaml("groups: 2").replace("nodes: 1, clients: 1", "nodes: 2, clients: 2")), 1);

        assertThat(result.status()).isEqualTo(CheckStatus.PASSED);
        assertThat(result.undecided()).isEmpty();
        assertThat(result.operations().succeeded())
                .isEqualTo(result.operations().invoked())
                .isPositive();
    }

    @Test
    void aGuestThatExitsAtADiskErrorReturns() {
        RunResult result =
                Runner.run(Scenario.fromYaml(yaml("faults: [{diskErrors: {node: 0, at: 100ms, lasts: 100ms}}]")), 1);

        assertPassed(result);
        assertThat(result.operations().succeeded())
                .isEqualTo(result.operations().invoked());
    }

    @Test
    void otherExitsAreFailuresThatNameTheirSite() {
        RunResult result = Runner.run(Scenario.fromYaml(yaml("options: {bug: EXIT}")), 1);

        assertThat(result.violations().get(0).facts().rule()).isEqualTo("process-exit");
        assertThat(result.violations().get(0).detail()).contains("JournalServer.misbehave");
    }

    @Test
    void aStepTestSeesTheLogOfEachIncarnation() {
        try (TestCluster cluster = TestCluster.start("journal", 1)) {
            cluster.put("a", "1");
            cluster.crash(0);
            cluster.restart(0);
            cluster.put("a", "2");

            assertThat(cluster.events(0, LogLine.class))
                    .hasSize(2)
                    .allMatch(line -> line.text().startsWith("journaled"));
        }
    }

    @Test
    void aPropertyTestGetsTheRejectionOfASocketThatIsNotSimulated() {
        assertThatThrownBy(() -> Simulations.check(Scenario.fromYaml(yaml("options: {bug: SOCKET}")), 1))
                .isInstanceOf(UnsupportedGuestException.class)
                .hasMessageContaining("JournalServer.misbehave");
    }

    @Test
    void aDeadlockIsExplainedAndShrunk() throws IOException {
        execute(1, "run", file("options: {bug: DEADLOCK}"), "--out", directory.toString());
        String capsule = directory.resolve("capsule-journal-seed-1.json").toString();

        assertThat(execute(0, "explain", capsule)).contains("JournalServer.lockBoth", "journal: journaled ");
        assertThat(execute(1, "shrink", capsule, "--runs", "20")).contains("violation of deadlock");
    }

    @Test
    void explorationCountsTheBranchesOfTheGuest() throws IOException {
        String json = execute(
                0,
                "explore",
                file("faults: []"),
                "--strategy",
                "random",
                "--seeds",
                "1..3",
                "--jobs",
                "2",
                "--json",
                "--out",
                directory.toString());

        JsonNode coverage = LockstepMapper.json().readTree(json).path("coverage");
        assertThat(coverage.path("notes")).isEmpty();
        assertThat(coverage.path("branches").path("unreached"))
                .map(JsonNode::asString)
                .filteredOn(branch -> branch.contains("JournalServer") && branch.contains(" misbehave "))
                .as("one of the two branches of each of three bugs")
                .hasSize(3);
    }
}
