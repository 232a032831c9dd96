package dev.lockstep.scenario;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.Synchrony;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GossipStoreTest {
    private static final String WRITES_THEN_READS =
            "workload: {phases: [openLoop: {rate: 50, stop: 3s, operations: {readShare: 0, keys: {count: 10}}},"
                    + " openLoop: {rate: 20, start: 15s, operations: {readShare: 1, keys: {count: 10}}}]}";
    private static final String DELETES =
            "workload: {openLoop: {rate: 40, stop: 8s, operations: {keys: {count: 30}, writes: {put: 1, delete: 1}}}}";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "clients: 3 | stop: { | 0",
                "clients: 6, nodes: 6, groups: 2 | crash: {disk: LOSE_UNSYNCED, | 0",
                "clients: 3 | crash: {disk: WIPE, | 1",
                "options: {persistence: MEMORY} | stop: { | 1",
            })
    void keysSurviveARestartOfAllReplicasIfTheyAreOnDisk(String fields, String fault, double staleShare) {
        RunResult result =
                run(1, fields, WRITES_THEN_READS, "faults: [" + fault + " nodes: all, at: 10s, restartAfter: 1s}]");

        assertThat(value(result, "staleReadShare")).isEqualTo(staleShare);
        assertThat(value(result, "entriesReceived"))
                .isEqualTo(value(run(1, fields, WRITES_THEN_READS), "entriesReceived"));
    }

    @Test
    void everyReplicaPaysForEachWriteThatItStores() {
        RunResult result = Runner.run(Scenario.fromYaml("""
                {protocol: gossip, nodes: 5, costs: {apply: 1ms}, duration: 30s,
                 workload: {openLoop: {rate: 20, operations: {readShare: 0, keys: {count: 1000000}}}}}"""), 1);

        assertThat(Objects.requireNonNull(result.window()).costs().get("cpuMicrosPerOperation"))
                .isBetween(4500.0, 5500.0);
    }

    @ParameterizedTest
    @CsvSource({"0s, false", "4s, true"})
    void aReplicaThatOutstaysTheCertificatesBringsDeletedKeysBack(String lifetime, boolean areBack) {
        RunResult result = run(
                1,
                DELETES,
                "options: {certificates: {lifetime: " + lifetime + "}}",
                "faults: [crash: {node: 0, at: 4s, restartAfter: 12s}]");

        assertThat(value(result, "deletedKeysThatAreBack") > 0).isEqualTo(areBack);
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "diskFull: {node: 0, at: 3s, lasts: 2s}",
                "diskErrors: {node: 0, at: 3s, lasts: 2s}",
                "corruptDisk: {node: 0, at: 4s}",
                "restoreBackup: {node: 0, takenAt: 2s, at: 5s}",
                "crash: {node: 0, at: 3s, lasts: 2s}, corruptDisk: {node: 0, at: 4s}",
                "crash: {node: 0, at: 3s, lasts: 3s}, crash: {node: 0, at: 4s, lasts: 1s, disk: WIPE}",
                "crash: {nodes: all, at: 3s, lasts: 1s, disk: TORN_TAIL}"
            })
    void replicasConvergeAfterADiskFault(String fault) {
        for (int seed = 1; seed <= 5; seed++) {
            assertThat(value(run(seed, "clients: 3", DELETES, "faults: [" + fault + "]"), "differentMapsAtEnd"))
                    .isOne();
        }
    }

    @Test
    void clientsSufferAlikeWhicheverIdsCrash() {
        long[] abandoned = new long[2];
        for (int half = 0; half < 2; half++) {
            for (int seed = 1; seed <= 10; seed++) {
                abandoned[half] += run(
                                seed,
                                "nodes: 20, clients: 4",
                                "workload: {closedLoop: {thinkTime: 1s, operations: {readShare: 0, keys: {count: 1}}}}",
                                "faults: [crash: {nodes: %d..%d, at: 2s}]".formatted(10 * half, 10 * half + 9))
                        .operations()
                        .abandoned();
            }
        }
        // in each run, two clients lose their replica, and then try 9 / 11 other dead ones on average: 36 in all
        assertThat(abandoned[0]).isBetween(20L, 55L);
        assertThat(abandoned[1]).isBetween(20L, 55L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"gossip", "anti-entropy"})
    void theBoundAndTheChecksAllowForDisks(String protocol) {
        Scenario scenario = Scenario.fromYaml("{protocol: %s, nodes: 24, clients: 2, groups: 2}".formatted(protocol));

        assertThat(List.of(scenario.deployment(), Deployment.ofOneGroup(scenario)))
                .allSatisfy(deployment -> {
                    assertThat(deployment.patience(new Synchrony(Duration.ZERO, Duration.ofMillis(40))))
                            .hasMillis(50_680);
                    assertThat(deployment.protocol().survivesFailedWrites()).isTrue();
                    assertThat(deployment.invariants().stream()
                                    .anyMatch(check -> check.name().equals("keeps-synced-data")))
                            .isTrue();
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"gossip", "anti-entropy", "rumor"})
    void aReplicaCannotHaveItsOwnGraph(String protocol) {
        assertThatThrownBy(() -> Scenario.builder(protocol)
                        .overrides(List.of(NodeOverride.of(List.of(0), "options.peers.graph=LINE")))
                        .build())
                .hasMessageContaining("peers.graph must be the same on all nodes");
    }

    private static RunResult run(long seed, String... fields) {
        RunResult result = Runner.run(
                Scenario.fromYaml("{protocol: gossip, duration: 25s, " + String.join(", ", fields) + "}"), seed);
        assertPassed(result);
        return result;
    }

    private static double value(RunResult result, String name) {
        return result.measures().get(name).doubleValue();
    }
}
