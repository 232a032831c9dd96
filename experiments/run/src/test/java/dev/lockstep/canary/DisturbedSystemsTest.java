package dev.lockstep.canary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.Verdicts;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A correct system under each {@link Disturbance}, which would fail if its check did not allow for that. */
@Tag("ci")
class DisturbedSystemsTest {

    private static final String RAFT =
            "{protocol: raft, nodes: 3, clients: 1, workload: {openLoop: {rate: 5}}, duration: 30s}";

    /** Returns the changes to {@link #RAFT} under which a client waits for longer than its limit. */
    private static String changes(Disturbance cause) {
        return switch (cause) {
            case NO_QUORUM -> "checks.watchdog=10s; faults=[crash: {node: [0, 1], at: 2s, lasts: 15s}]";
            case FAULT ->
                "protocol=neglectful; network.ordering=DATAGRAM; faults=[isolate: {node: 3, at: 2s, lasts: 24s}]; workload.openLoop.rate=20";
            // retransmissions have backed off
            case RECOVERY -> "protocol=neglectful; faults=[isolate: {node: 3, at: 2s, lasts: 14s}]; duration=40s";
            // the only voter forgets that it is one
            case BEYOND_FAULT_MODEL -> """
                    options={electionTimeoutMin: 300ms, electionTimeoutMax: 600ms, membership: {initialServers: 1}}
                    administration=[{at: 2s, action: {addServer: {server: 1}}}, {at: 3s, action: {removeServer: {server: 0}}}]
                    faults=[crash: {node: 1, at: 5s, restartAfter: 1s, disk: WIPE}]; duration=55s""";
            case BAD_LUCK ->
                "protocol=echo; network={ordering: DATAGRAM, loss: 0.02}; workload={closedLoop: {thinkTime: 50ms}}";
            case UNSUPPORTED_KIND ->
                "protocol=neglectful; workload.openLoop={rate: 20, operations: {writes: {put: 1, append: 1}}}";
            case BACKLOG -> """
                    options.replication={pipelineEntries: 1, maxBatchEntries: 1}; network.topology.mesh.delay=15ms
                    workload.openLoop={rate: 1200, stop: 2s, operations: {readShare: 0}}; duration=50s
                    options.electionTimeoutMin=300ms; options.electionTimeoutMax=600ms; checks.synchronousHop=20ms""";
            case EARLY_FAILURE -> """
                    options.giveUpAfter=100ms; workload.openLoop.rate=20; checks.synchronousHop=20ms; duration=60s
                    faults=[crash: {node: [0, 1, 2], at: 3s, lasts: 1s}]""";
            case IMPATIENT_CLIENTS -> """
                    options.giveUpAfter=50ms; network.topology.mesh.delay=20ms
                    checks={watchdog: null, synchronousHop: 25ms, liveness: {from: 1s, within: 10s, optional: true}}""";
            // the removed server deposes every leader
            case ADMINISTRATION -> """
                    options.elections={preVote: false, stickiness: false}; checks={synchronousHop: 20ms, watchdog: 2m}
                    administration=[{at: 2s, action: {removeServer: {server: 1}}}]
                    faults=[isolate: {node: 1, at: 1s, lasts: 6s}]; duration=60s""";
            case LOAD_SHEDDING -> """
                    options.requests.maxUncommitted=1; clients=40; workload.openLoop.rate=300; disk.fsync=50ms
                    checks.watchdog=10s; duration=50s""";
            // each failed view change doubles the timeout, and only these rare status messages repair its losses
            case BARE_QUORUM -> """
                    protocol=pbft; nodes=7; clients=12; network={ordering: DATAGRAM, loss: 0.1}; duration=80s
                    network.topology.mesh.delay=250ms
                    options={viewChangeTimeout: 2s, statusInterval: 2s, clients: {retryTimeout: 2s}}
                    workload={closedLoop: {outstanding: 8, thinkTime: 500ms}}; faults=[crash: {node: [0, 6], at: 10s}]""";
            case BANDWIDTH_LIMIT -> "checks.watchdog=5s; faults=[degrade: {from: [3], at: 3s, bandwidth: 100bps}]";
            case THROTTLED_TRANSFER -> """
                    options.initialState={term: 1, leader: 0}; duration=130s
                    options.snapshots={everyEntries: 5, trailingEntries: 0, bytesPerSecond: 1000}
                    workload.openLoop={rate: 2, operations: {readShare: 0, valueSize: 20kB}}
                    faults=[crash: {node: 2, at: 1s, restartAfter: 9s}, crash: {node: 1, at: 11s}]""";
            // on any machine, the last client waits for at least 9 s
            case REAL_THREADS -> """
                    protocol=neglectful; nodes=1; clients=300; options.syncsWrites=true; disk.fsync=30ms
                    workload={closedLoop: {start: 0s}}; duration=8s""";
            case SHARED_MACHINE -> """
                    groups=10; nodes=30; clients=10; machines={count: 3, cores: 1}; costs.receiveMessage=30ms
                    workload.openLoop.rate=50; checks={watchdog: null, recovery: 2s}; duration=12s""";
            case SLOW_HOP ->
                "options={persistence: BLOCKING, electionTimeoutMin: 1s}; disk.fsync=3s; checks.synchronousHop=50ms; duration=40s";
            case OVERLOAD ->
                "protocol=neglectful; options.givesUp=true; costs.receiveMessage=50ms; workload.openLoop={start: 1s, rate: 60}";
            // the NIC has no room for the second copy of a request
            case FULL_QUEUE -> """
                    protocol=pbft; nodes=7; network={ordering: DATAGRAM, bandwidth: {rate: 1Gbps, queue: 100kB}}
                    options.statusInterval=2s
                    workload.openLoop.operations={readShare: 0, valueSize: 100kB}; duration=60s""";
        };
    }

    /** Returns the reason for which the run is undecided, or nothing if it passes. */
    private static String reason(Disturbance cause) {
        return switch (cause) {
            case IMPATIENT_CLIENTS -> "giveUpAfter is shorter";
            case ADMINISTRATION -> "after an administrative action";
            case BEYOND_FAULT_MODEL -> "beyond the";
            case SHARED_MACHINE -> "the CPU of machine";
            case FULL_QUEUE -> "the calm phase reached its limit";
            case SLOW_HOP -> "was overloaded";
            default -> "";
        };
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "REAL_THREADS")
    void aCorrectSystemDoesNotFail(Disturbance cause) {
        RunResult result = Runner.run(scenario(changes(cause)), 1);

        assertThat(result.status())
                .as("%s", result.checks())
                .isEqualTo(reason(cause).isEmpty() ? CheckStatus.PASSED : CheckStatus.UNDECIDED);
        assertThat(result.checks().toString()).contains(reason(cause));
    }

    @Test
    @Tag("slow")
    @Tag("full")
    @Tag("canary")
    void norDoesAnOverloadedOneOnRealThreads() {
        RunResult result = LivenessMatrixTest.onRealThreads(scenario(changes(Disturbance.REAL_THREADS)));

        assertThat(result.status()).isEqualTo(CheckStatus.UNDECIDED);
        assertThat(result.checks().toString()).contains("on real threads");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "protocol=gossip; faults=[crash: {node: all, at: 5s, lasts: 150s}]; duration=200s",
                "faults=[degrade: {loss: 1, at: 5s, lasts: 150s}]; duration=400s",
                "faults=[degrade: {loss: 1, at: 5s, lasts: 150s}]; duration=200s; network.ordering=DATAGRAM"
            })
    void anOutageMayOutlastTheWatchdog(String changes) {
        Verdicts.assertPassed(Runner.run(scenario(changes), 1));
    }

    @Test
    void aClientThatGivesUpEarlyUnderOverloadIsNotRejected() {
        String overload =
                "nodes=4; clients=12; options.giveUpAfter=300ms; costs.apply=20ms; workload.openLoop.rate=150";

        Verdicts.assertPassed(Runner.run(scenario(overload), 1));
    }

    private static Scenario scenario(String changes) {
        return ScenarioTree.parse(RAFT).with(List.of(changes.split("; |\n"))).bind();
    }
}
