package dev.lockstep.scenario;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static dev.lockstep.scenario.Verdicts.assertPassedExcept;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.measure.ActionOutcome;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.replication.KeyValueStateMachine;
import dev.lockstep.replication.StateMachine;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The clients, checks and rules of {@link dev.lockstep.replication.ReplicationProtocol} in whole runs. */
class ReplicationKitTest {

    private static final String SCENARIO = """
        protocol: fixed-leader
        nodes: 5
        clients: 2
        duration: 20s
        workload:
          closedLoop: {outstanding: 2, thinkTime: 50ms, operations: {keys: {count: 3}, writes: {put: 1, append: 3, compareAndSet: 1, delete: 1}}}
        """;
    private static final String LINEARIZABILITY = "checks: {linearizability: true}";
    private static final String LIVENESS = "checks: {liveness: {from: 2s, within: 8s}}";
    private static final String LOST_ANSWERS = "faults: [{dropMessages: {type: Answer, at: 2s, lasts: 3s}}]";
    private static final String SNAPSHOT = "administration: [{at: 5s, action: {takeSnapshot: {server: 2}}}]";

    private final ClassLoader original = Thread.currentThread().getContextClassLoader();
    private URLClassLoader withProtocol;

    @BeforeEach
    void register(@TempDir Path directory) throws IOException {
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.writeString(services.resolve(Protocol.class.getName()), FixedLeaderProtocol.class.getName());
        withProtocol = new URLClassLoader(new URL[] {directory.toUri().toURL()}, original);
        Thread.currentThread().setContextClassLoader(withProtocol);
    }

    @AfterEach
    void unregister() throws IOException {
        Thread.currentThread().setContextClassLoader(original);
        withProtocol.close();
    }

    private static RunResult run(String... fields) {
        return Runner.run(Scenario.fromYaml(SCENARIO + String.join("\n", fields)), 1);
    }

    private static RunResult passes(String... fields) {
        RunResult result = run(fields);
        assertPassed(result);
        assertThat(result.isDecided()).isTrue();
        assertThat(result.operations().succeeded()).isGreaterThan(500);
        return result;
    }

    private static void fails(String check, String... fields) {
        assertThat(run(fields).violations()).extracting(Violation::invariant).containsExactly(check);
    }

    private static String stateMachine(Class<? extends StateMachine> type) {
        return "options: {stateMachine: '" + type.getName() + "'}";
    }

    @Tag("full")
    @Test
    void aLeakInAHostedLibraryIsNamed() {
        RunResult result = Runner.run(
                Scenario.fromYaml("{protocol: fixed-leader, nodes: 3, clients: 1, duration: 5m, checks: {leaks: true},"
                        + " workload: {openLoop: {rate: 4, operations: {keys: {count: 10}}}}}"),
                1);

        assertThat(result.violations())
                .singleElement()
                .satisfies(
                        violation -> assertThat(violation.detail()).startsWith("in node 1, replies (Runnable) grows"));
    }

    @ParameterizedTest
    @CsvSource({"1, 3", "2, 6"})
    void aLibraryWithoutSnapshotsDoesNotPassTheirCheck(int groups, int nodes) {
        List<CheckResult> checks = Runner.run(
                        Scenario.fromYaml("{protocol: fixed-leader, groups: %d, nodes: %d, clients: 2, duration: 2s}"
                                .formatted(groups, nodes)),
                        1)
                .checks();

        assertThat(checks)
                .contains(
                        new CheckResult("one-leader-per-term", CheckStatus.PASSED, (long) groups, "elections", ""),
                        new CheckResult(
                                "same-snapshots-everywhere",
                                CheckStatus.NOT_RUN,
                                0L,
                                "snapshots",
                                "no snapshot was taken or installed"));
    }

    @Test
    void retriedWritesTakeEffectOnce() {
        assertThat(passes(LINEARIZABILITY, LOST_ANSWERS).operations().abandoned())
                .isZero();
    }

    @Test
    void withoutRetriesAWriteThatTimesOutIsAbandoned() {
        RunResult result = passes(LINEARIZABILITY, LOST_ANSWERS, "options: {retriesWrites: false}");

        assertThat(result.operations().abandoned()).isPositive();
    }

    @Test
    void operationsBeyondTheLimitWaitInTheClient() {
        RunResult limited = run(LINEARIZABILITY, LOST_ANSWERS, "options: {maxOutstanding: 1}");

        assertPassed(limited);
        assertThat(limited.operations().succeeded()).isGreaterThan(500);
        assertThat(retries(limited)).isLessThan(retries(run(LOST_ANSWERS)) * 2 / 3);
    }

    @ParameterizedTest
    @CsvSource({"8, true", "1000, false"})
    void onlyAStatedMaximumLimitsTheThroughput(int limit, boolean isLimited) {
        // two clients with 8 requests of about 40 ms each reach 400 op/s
        RunResult result = Runner.run(Scenario.fromYaml("""
            protocol: fixed-leader
            clients: 2
            duration: 5s
            network: {latency: 10ms}
            options: {maxOutstanding: %d}
            workload: {rate: 500}
            """.formatted(limit)), 1);

        assertThat(Objects.requireNonNull(result.window()).requests().operationsPerSecond() < 450)
                .isEqualTo(isLimited);
    }

    @Test
    void aServerThatStallsAndRestartsCausesNoStormOfRequests() {
        RunResult result = Runner.run(Scenario.fromYaml("""
            protocol: fixed-leader
            nodes: 3
            clients: 1
            duration: 6s
            network: {ordering: DATAGRAM, latency: {uniform: {min: 500us, max: 6ms}}}
            workload: {closedLoop: {outstanding: 24, thinkTime: {exponential: {mean: 250ms}}, start: 200ms, stop: 3s}}
            faults: [stall: {node: 0, at: 1s, lasts: 817ms}, crash: {node: 0, at: 1311ms, restartAfter: 100ms}]
            checks: {linearizability: false, invariants: false}
            """), 1);

        assertThat(result.operations().invoked()).isGreaterThan(50);
        assertThat(retries(result)).isLessThan(20 * result.operations().invoked());
    }

    private static long retries(RunResult result) {
        return result.messages().get("Request").messages() - result.operations().succeeded();
    }

    @Test
    void aRestartedClientContinuesItsSession() {
        passes(LINEARIZABILITY, "faults: [{crash: {node: 5, at: 3s, restartAfter: 1s}}]");
    }

    @Test
    void aSnapshotIsTakenByTheNamedServerAndOtherActionsGoToTheLeader() {
        RunResult result = passes("""
            administration:
              - {at: 3s, action: {takeSnapshot: {server: 2}}}
              - {at: 4s, action: {addServer: {server: 3}}}
            """);

        assertThat(result.administration())
                .extracting(ActionOutcome::outcome)
                .containsExactly(ActionOutcome.Kind.DONE, ActionOutcome.Kind.REFUSED);
        assertThat(result.administration().get(1).toString()).contains("the members are fixed");
        assertThat(result.measures().get("snapshotsInstalled").longValue()).isEqualTo(1);
        assertThat(result.measures().get("elections").longValue()).isEqualTo(1);
    }

    @Test
    void aMajorityOfTheVotersOwesProgressWithoutTheSpares() {
        String crashes = "faults: [{crash: {node: 0, at: 1s}}, {crash: {node: 3, at: 1s}}, {crash: {node: 4, at: 1s}}]";
        String bug = "options: {bug: WAITS_FOR_ALL_VOTERS}";

        passes(crashes, LIVENESS);
        fails("liveness", crashes, bug, LIVENESS);
        fails("progress", crashes, bug, "checks: {watchdog: 8s}");
    }

    @Test
    void aMinorityOfTheVotersOwesNothingWithTheSpares() {
        RunResult result = run(
                "faults: [{crash: {node: 0, at: 1s}}, {crash: {node: 2, at: 1s}}]",
                "faultModel: {inMemory: [0-4]}",
                "checks: {watchdog: 8s, liveness: {from: 2s, within: 8s}}");

        assertPassedExcept(result, "linearizability", "progress", "liveness");
        assertThat(result.isDecided()).isFalse();
    }

    @Test
    void aVoterMustCatchUp() {
        fails("liveness", "options: {bug: FOLLOWER_STOPS_APPLYING}", LIVENESS);
    }

    @Test
    void aStateMachineThatLosesWritesIsNotLinearizable() {
        passes(stateMachine(Correct.class), LINEARIZABILITY, SNAPSHOT);
        fails("linearizability", stateMachine(LosesWrites.class), LINEARIZABILITY);
    }

    @ParameterizedTest
    @CsvSource({"1", "2"})
    void aCounterIsCheckedAsAKeyValueStoreAndTheViolationSaysSo(int groups) {
        String yaml =
                SCENARIO.replace("nodes: 5", "nodes: 6\ngroups: " + groups) + stateMachine(Counters.Correct.class);
        assertThat(Runner.run(Scenario.fromYaml(yaml), 1).violations())
                .singleElement()
                .satisfies(violation -> assertThat(violation.detail()).contains("key-value store", "#state-machines"));
    }

    @Test
    void anInvariantChecksACounterAgainstItsOwnModel() {
        String checks = "checks: {linearizability: false, custom: [" + Counters.Check.class.getName() + "]}";
        passes(stateMachine(Counters.Correct.class), checks, SNAPSHOT);
        fails("linearizable-counter", stateMachine(Counters.Overflowing.class), checks);
    }

    @Test
    void aStateMachineThatRestoresAnotherStateIsFound() {
        fails("same-snapshots-everywhere", stateMachine(RestoresNothing.class), SNAPSHOT);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        options: {initialVoters: 6}                                   | options.initialVoters=6 must be from 1 to
        options: {stateMachine: no.Such}                              | options.stateMachine=no.Such must be
        administration: [{at: 1s, action: {addLearner: {server: 3}}}] | addLearner is not supported by fixed-leader
        administration: [{at: 1s, action: {addServer: {server: 5}}}]  | server=5 must be a replica
        """)
    void badInputIsRejected(String field, String message) {
        assertThatThrownBy(() -> run(field)).hasMessageContaining(message);
    }

    /** A user's own state machine. */
    public static class Correct implements StateMachine {
        private final StateMachine map = new KeyValueStateMachine();

        @Override
        public byte[] apply(byte[] command) {
            return map.apply(command);
        }

        @Override
        public byte[] query(byte[] query) {
            return map.query(query);
        }

        @Override
        public byte[] snapshot() {
            return map.snapshot();
        }

        @Override
        public void restore(byte[] snapshot) {
            map.restore(snapshot);
        }

        @Override
        public byte[] encode(KeyValueOperation operation) {
            return map.encode(operation);
        }

        @Override
        public Outcome decode(KeyValueOperation operation, byte[] result) {
            return map.decode(operation, result);
        }
    }

    /** Applies every tenth write to another map. */
    public static final class LosesWrites extends Correct {
        private int writes;

        @Override
        public byte[] apply(byte[] command) {
            return ++writes % 10 == 0 ? new Correct().apply(command) : super.apply(command);
        }
    }

    /** Becomes empty when it should restore a snapshot. */
    public static final class RestoresNothing extends Correct {
        @Override
        public void restore(byte[] snapshot) {
            super.restore(new Correct().snapshot());
        }
    }
}
