package dev.lockstep.canary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.lockstep.canary.MirrorCells.Environment;
import dev.lockstep.sampling.PremiseSearch;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Verdicts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The mirror of the canary matrix: with default checks, correct protocols in harsh environments fail at no entry point. */
@Tag("slow")
@Tag("canary")
class NoFalseAlarmTest {

    private MirrorCells cells;

    @BeforeEach
    void createCells(@TempDir Path directory) {
        cells = new MirrorCells(directory);
    }

    @Matrix.Factory
    List<DynamicTest> noProtocolFailsInAnyEnvironment() {
        return cells.ofProtocols();
    }

    /** {@link NoFalseAlarmInJavaTest} has the other entry points. */
    @Tag("full")
    @Matrix.Factory
    List<DynamicTest> noCommandFailsACorrectStore() {
        return cells.ofEntryPoints(EntryPoint::isCommand);
    }

    @Test
    void finalReadsOutlastTheBacklogOfASaturatedDisk() throws IOException {
        Subject server = cells.subject(EntryPoint.WHOLE_SERVER, "canary", Environment.SLOW_DISKS, 4)
                .asWholeServer()
                .with("options.client.connections=32");

        Report afterTheBacklog = Commands.run(server.with("options.finalReads=2m"));

        assertThat(afterTheBacklog.failed()).as(afterTheBacklog.text()).isFalse();
        // only a server that has served a read prolongs the phase
        PremiseSearch.first(
                "each server serves a read in time",
                seed -> withoutAlarm(server, seed),
                text -> text.matches("(?s).*final-reads +passed.*"));
    }

    private static String withoutAlarm(Subject server, long seed) {
        String text =
                assertDoesNotThrow(() -> Commands.run(server, "--seed=" + seed)).text();
        assertThat(text).doesNotContain("violation of");
        return text;
    }

    @Test
    void transfersThatACongestionWindowDelaysBeyondTheTimeoutAreUndecided() throws IOException {
        for (String rate : List.of("0.5", "4")) {
            Subject server = serverBehindWindows(rate, "60kB");

            Report report = Commands.run(server);

            assertThat(report.failed()).as(report.text()).isFalse();
            assertThat(report.text()).containsPattern("progress +undecided");
        }
    }

    @Test
    void aCongestionWindowDoesNotExcuseASilentServer() throws IOException {
        Subject small = serverBehindWindows("4", "2kB").with("options.properties.symptom=SILENT");
        Subject large = serverBehindWindows("4", "60kB").with("options.properties.symptom=SILENT");

        assertThat(Commands.run(small).text()).contains("violation of progress");
        assertThat(Commands.run(large).text()).containsPattern("progress +(failed|undecided)");
    }

    @Test
    void finalReadsAreUndecidedIfSlowStartOutlastsTheTimeout() throws IOException {
        Subject server = serverBehindWindows("1", "60kB")
                .with("network.loss=0", "network.topology.mesh.delay=300ms", "duration=10s");

        assertThat(Commands.run(server).text())
                .containsPattern("no final read.*, but the congestion window")
                .doesNotContain("violation of");
    }

    /** A value takes each of two clients 1.7 s, so each begins at most 13. Copies of queued segments would leave room for few. */
    @Test
    void aServerBehindABandwidthLimitUsesItsRate() throws IOException {
        for (String control : List.of("NONE", "CUBIC")) {
            Subject server = cells.subject(EntryPoint.WHOLE_SERVER, "canary", Environment.THROTTLED, 2)
                    .asWholeServer()
                    .with(
                            "network={topology: {mesh: {delay: 20ms}}, congestionControl: " + control + "}",
                            "workload={closedLoop: {outstanding: 1, start: 2s, operations: {keys: {count: 2}, readShare: 0, valueSize: 60kB}}}",
                            "faults=[{degrade: {at: 0s, from: [2, 3], bandwidth: 300kbps}}]",
                            "options.client.timeout=10s",
                            "duration=22s");
            RunResult result = Runner.run(server.scenario(), 1);

            Verdicts.assertPassed(result);
            assertThat(result.operations().succeeded()).as(control).isBetween(22L, 26L);
        }
    }

    private Subject serverBehindWindows(String rate, String valueSize) throws IOException {
        return cells.subject(EntryPoint.WHOLE_SERVER, "canary", Environment.WAN, 2)
                .asWholeServer()
                .with(
                        "network={topology: {mesh: {delay: 200ms}}, loss: 0.03, congestionControl: CUBIC}",
                        "workload={openLoop: {rate: %s, operations: {keys: {count: 2}, readShare: 0, valueSize: %s}}}"
                                .formatted(rate, valueSize),
                        "options.client.timeout=1500ms",
                        "duration=100s");
    }
}
