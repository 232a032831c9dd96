package dev.lockstep.canary;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.Verdicts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** The mirror of the canary matrix: with default checks, correct protocols in harsh environments fail at no entry point. */
@Tag("slow")
@Tag("canary")
class NoFalseAlarmTest {

    /** Stores. The last two are plug-ins, and the canary declares neither a quorum nor timeouts. */
    private static final List<String> STORES = List.of("raft", "pbft", "anti-entropy", "canary-register", "canary");

    private static final List<String> OTHERS = List.of("rumor", "broadcast", "swim");

    /** These take no faults and no duration from the subject, so most environments would repeat the same runs. */
    private static final Set<EntryPoint> OWN_ENVIRONMENT = EnumSet.of(
            EntryPoint.CALIBRATE,
            EntryPoint.SCORECARD,
            EntryPoint.JAVA_SCORECARD,
            EntryPoint.GROWTH,
            EntryPoint.EXPLORE_BY_NAME,
            EntryPoint.EXPLORE_EXHAUSTIVE,
            EntryPoint.GENERATED_SCENARIOS);

    /** These begin with a failed run, which JAVA_RUNNER shows not to exist. */
    private static final Set<EntryPoint> NEED_A_CAPSULE = EnumSet.of(
            EntryPoint.REPLAY,
            EntryPoint.REPLAY_ALL,
            EntryPoint.SHRINK,
            EntryPoint.JAVA_REPLAY,
            EntryPoint.JAVA_REGRESSION_TEST);

    /** These reject a scenario that ends before a request can be measured, and so give no verdict on it. */
    private static final Set<EntryPoint> SEARCH_FOR_CAPACITY =
            EnumSet.of(EntryPoint.SATURATE, EntryPoint.JAVA_CAPACITY, EntryPoint.JAVA_CAPACITY_TUNING);

    enum Environment {
        WAN("network.topology={regions: {names: [us-east-1, ap-southeast-2, sa-east-1]}}", "network.loss=0.02"),
        OVERLOAD(
                "costs.receiveMessage=5ms",
                "workload={openLoop: {rate: {spike: {base: 10, peak: 600, at: 4s, lasts: 2s}}}}"),
        SLOW_DISKS("disk.fsync=200ms"),
        SLOW_NODE("faults=[{slow: {node: 0, at: 3s, lasts: 8s, cpuFactor: 5000, diskFactor: 1000}}]"),
        OVERLAPPING_SLOW_FAULTS("faults=[{slow: {node: 0, at: 2s, lasts: 12s, cpuFactor: 300, diskFactor: 100}},"
                + " {slow: {node: 0, at: 3s, lasts: 12s, cpuFactor: 300, diskFactor: 100}}]"),
        LOSS("network.ordering=DATAGRAM", "network.loss=0.2"),
        MINORITY_CRASHED("faults=[{crash: {node: 0, at: 3s}}]"),
        QUORUM_LOST("faults=[{crash: {node: 0, at: 3s}}, {crash: {node: 1, at: 3s}}, {crash: {node: 2, at: 3s}}]"),
        CLIENT_ISOLATED("faults=[{isolate: {node: 5, at: 3s}}]"),
        TOO_SHORT_FOR_AN_ELECTION("duration=100ms", "workload={openLoop: {rate: 200, start: 0s}}"),
        THROTTLED("faults=[{degrade: {at: 3s, lasts: 5s, bandwidth: 2kbps}}]"),
        THROTTLED_FOR_EVER("faults=[{degrade: {at: 3s, bandwidth: 200bps}}]");

        private final ImmutableList<String> settings;

        Environment(String... settings) {
            this.settings = ImmutableList.copyOf(settings);
        }

        /** Whether it names no node but the first, and so fits any cluster. */
        boolean fitsAnySize() {
            return this != QUORUM_LOST && this != CLIENT_ISOLATED;
        }
    }

    @TempDir
    private Path directory;

    @TestFactory
    List<DynamicTest> noProtocolFailsInAnyEnvironment() {
        Matrix matrix = new Matrix();
        for (String protocol :
                ImmutableList.<String>builder().addAll(STORES).addAll(OTHERS).build()) {
            for (Environment environment : Environment.values()) {
                for (int nodes : environment.fitsAnySize() ? List.of(1, 2, 4) : List.of(4)) {
                    if (nodes >= Protocols.named(protocol).fewestReplicas()) {
                        add(matrix, EntryPoint.JAVA_RUNNER, protocol, environment, nodes);
                    }
                }
            }
        }
        return matrix.tests();
    }

    /** The stores take turns, unless the matrix is complete and a cell does not keep others waiting. */
    @Tag("full")
    @TestFactory
    List<DynamicTest> noEntryPointFailsACorrectStore() {
        Matrix matrix = new Matrix();
        int turn = 0;
        for (EntryPoint entry : EnumSet.complementOf(EnumSet.copyOf(NEED_A_CAPSULE))) {
            for (Environment environment : Environment.values()) {
                if (isTested(entry, environment)) {
                    stores(entry, turn++).forEach(store -> add(matrix, entry, store, environment, 4));
                }
            }
        }
        return matrix.tests();
    }

    @Test
    void finalReadsAreUndecidedWhileADiskIsStillSaturated() throws IOException {
        Subject server = subject(EntryPoint.WHOLE_SERVER, "canary", Environment.SLOW_DISKS, 4)
                .asWholeServer()
                .with("options.client.connections=32");

        Report afterTheBacklog = Commands.run(server.with("options.finalReads=2m"));

        assertThat(afterTheBacklog.failed()).as(afterTheBacklog.text()).isFalse();
        assertThat(Commands.run(server).text())
                .containsPattern("final-reads +passed")
                .doesNotContain("violation of");
        // failed reads do not prolong the final phase of this revision
        assertThat(Commands.run(server.with("runtimeRevision=5")).text())
                .contains("UNDECIDED", "but the disk of", "increase options.finalReads")
                .doesNotContain("violation of");
    }

    @Test
    void transfersThatACongestionWindowDelaysBeyondTheTimeoutAreUndecided() throws IOException {
        for (String rate : List.of("0.5", "4")) {
            Subject server = serverBehindWindows(rate, "60kB");

            Report report = Commands.run(server);

            assertThat(report.failed()).as(report.text()).isFalse();
            assertThat(report.text()).containsPattern("progress +undecided.*the congestion window of node");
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

    /** A value takes each of two clients 1.6 s, so each begins at most 13. Copies of queued segments would leave room for few. */
    @Test
    void aServerBehindABandwidthLimitUsesItsRate() throws IOException {
        for (String control : List.of("NONE", "CUBIC")) {
            Subject server = subject(EntryPoint.WHOLE_SERVER, "canary", Environment.THROTTLED, 2)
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
        return subject(EntryPoint.WHOLE_SERVER, "canary", Environment.WAN, 2)
                .asWholeServer()
                .with(
                        "network={topology: {mesh: {delay: 200ms}}, loss: 0.03, congestionControl: CUBIC}",
                        "workload={openLoop: {rate: %s, operations: {keys: {count: 2}, readShare: 0, valueSize: %s}}}"
                                .formatted(rate, valueSize),
                        "options.client.timeout=1500ms",
                        "duration=100s");
    }

    private static List<String> stores(EntryPoint entry, int turn) {
        if (entry == EntryPoint.CALIBRATE || entry == EntryPoint.GENERATED_SCENARIOS) {
            // the stages of the one end before an election, and the other names its protocol in an annotation
            return List.of("canary");
        }
        if (entry == EntryPoint.WHOLE_SERVER) {
            return List.of("canary"); // no other store exists as a server
        }
        if (entry == EntryPoint.JAVA_CAPACITY_TUNING) {
            return List.of("canary"); // the cheapest to simulate
        }
        return Matrix.IS_COMPLETE && !entry.runsAlone() ? STORES : List.of(STORES.get(turn % STORES.size()));
    }

    private static boolean isTested(EntryPoint entry, Environment environment) {
        if (OWN_ENVIRONMENT.contains(entry)) {
            return environment == Environment.SLOW_DISKS;
        }
        if (SEARCH_FOR_CAPACITY.contains(entry) && environment == Environment.TOO_SHORT_FOR_AN_ELECTION) {
            return false;
        }
        if (entry == EntryPoint.JAVA_CAPACITY_TUNING) {
            return Matrix.IS_COMPLETE; // each cell repeats the search of JAVA_CAPACITY several times
        }
        return Matrix.isSampled(entry, environment, Math.min(entry.cost() + 4, Environment.values().length));
    }

    private void add(Matrix matrix, EntryPoint entry, String protocol, Environment environment, int nodes) {
        matrix.add(
                entry,
                protocol + " on " + nodes + " nodes, " + environment,
                () -> entry.test(subject(entry, protocol, environment, nodes)),
                report -> new Report(isAlarm(entry, report), report.text(), report.hasVerdict()).assertNoAlarm());
    }

    /** {@code saturate} also exits with 1 if no load meets its thresholds, as without a quorum. */
    private static boolean isAlarm(EntryPoint entry, Report report) {
        return report.failed() && (entry != EntryPoint.SATURATE || report.text().contains("A CHECK FAILED"));
    }

    private Subject subject(EntryPoint entry, String protocol, Environment environment, int nodes) throws IOException {
        Scenario scenario = ScenarioTree.parse("""
                name: mirror
                protocol: %s
                nodes: %d
                clients: 2
                workload: {openLoop: {rate: 10}}
                duration: %s
                """.formatted(protocol, nodes, entry.isRealTime() ? "9s" : "40s"))
                .with(environment.settings)
                .bind();
        return new Subject(scenario, Subject.NO_BOUND, Files.createTempDirectory(directory, "cell"));
    }
}
