package dev.lockstep.stranger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.check.Undecided;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.example.hanging.HangingProtocol;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls into a threaded guest that have not returned when the run ends. */
class HungCallsTest {
    private static final String SITE = "HangingProtocol$Guest.awaitLatch";

    private final ClassLoader usual = Thread.currentThread().getContextClassLoader();

    @BeforeEach
    void addProtocol(@TempDir Path directory) throws IOException {
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.writeString(services.resolve(Protocol.class.getName()), HangingProtocol.class.getName());
        Thread.currentThread()
                .setContextClassLoader(
                        new URLClassLoader(new URL[] {directory.toUri().toURL()}, usual));
    }

    @AfterEach
    void removeProtocol() {
        Thread.currentThread().setContextClassLoader(usual);
    }

    private static RunResult run(String more) {
        String clients = more.contains("clients") ? "" : "clients: 0, ";
        return Runner.run(Scenario.fromYaml("{protocol: hanging, nodes: 2, duration: 2m, " + clients + more + "}"), 1);
    }

    @Test
    void aCallThatNothingCanWakeIsADeadlock() {
        Violation violation = run("options: {waiter: RECEIVE}").violations().get(0);

        assertThat(violation.invariant()).isEqualTo("deadlock");
        assertThat(violation.facts().rule()).endsWith(SITE);
        assertThat(violation.stacks()).anyMatch(line -> line.contains(SITE));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "options: {waiter: START, ticks: true}",
                "options: {waiter: RECEIVE, ticks: true}",
                "options: {waiter: RECEIVE}, faults: [{crash: {node: 1, at: 1s}}]"
            })
    void aCallThatATimerOrAMissingNodeCouldWakeIsUndecided(String scenario) {
        RunResult result = run(scenario);

        assertThat(result.undecided()).extracting(Undecided::check).containsOnly("deadlock");
        assertThat(result.status()).isEqualTo(CheckStatus.UNDECIDED);
        assertThat(result.undecided().toString()).contains(SITE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "options: {waiter: RECEIVE, isReleased: true}",
                "options: {waiter: BACKGROUND}",
                "options: {waiter: BUSY}, faults: [{kill: {node: 1, at: 5ms, restartAfter: 1s}}]"
            })
    void releasedCallsAndIdleThreadsAreNotReported(String scenario) {
        RunResult result = run(scenario);

        assertThat(result.status()).as("%s", result.checks()).isEqualTo(CheckStatus.NOT_RUN);
        assertThat(result.undecided()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kill: {node: 1, at: 30ms, restartAfter: 1s}",
                "crash: {node: 1, at: 30ms}",
                "pause: {node: 1, at: 30ms, lasts: 5m}",
                "kill: {node: 1, at: 1s, restartAfter: 118970ms}"
            })
    void aBusyRetryThatIsCutShortBeyondTheSpinLimitIsUndecided(String fault) {
        RunResult result = run("options: {waiter: BUSY}, faults: [{" + fault + "}]");

        assertThat(result.status()).isEqualTo(CheckStatus.UNDECIDED);
        assertThat(result.undecided().toString()).contains("still spinning", "HangingProtocol$Guest.spin");
    }

    @Test
    void aLackOfProgressShowsTheWaitingThreads() {
        Violation violation = run("options: {ticks: true}, clients: 1,"
                        + " workload: {openLoop: {rate: 1, operations: {readShare: 0}}}")
                .violations()
                .get(0);

        assertThat(violation.invariant()).isEqualTo("progress");
        assertThat(violation.summary()).doesNotContain(SITE);
        assertThat(String.join("\n", violation.stacks())).contains("\"receiver\" of node 0 waits", SITE);
    }
}
