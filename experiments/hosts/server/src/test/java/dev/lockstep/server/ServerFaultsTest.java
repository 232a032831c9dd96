package dev.lockstep.server;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static dev.lockstep.scenario.Verdicts.assertPassedExcept;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.cluster.TestCluster;
import dev.lockstep.explore.Pins;
import dev.lockstep.explore.generate.ClusterGenerator;
import dev.lockstep.explore.generate.SwarmStrategy;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.Faults;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The faults kill and resetConnection in scenarios, with and without sockets. */
@Tag("ci")
final class ServerFaultsTest {
    /** The clients only read, so the toy's lack of storage does not matter. */
    private static final String TOY = """
            protocol: server
            nodes: 1
            clients: 1
            options:
              mainClass: org.example.toyserver.ToyServer
              arguments: [/toy.cfg, "${id}"]
              files: {/toy.cfg: "server=${each.host}"}
              client: {className: org.example.toyserver.ToyClient, settings: {port: "7000"}, timeout: 300ms}
              log: {leader: leading}
              finalReads: 1s
            workload: {closedLoop: {start: 200ms, thinkTime: 100ms, operations: {readShare: 1}}}
            duration: 3s
            """;

    private static final String RAFT = "{protocol: raft, nodes: 3, clients: 1, duration: 3s}";

    private static Scenario scenario(String yaml, String... assignments) {
        return ScenarioTree.parse(yaml).with(List.of(assignments)).bind();
    }

    private static RunResult run(String yaml, String... assignments) {
        return Runner.run(scenario(yaml, assignments), 1);
    }

    private static long sent(RunResult result, String kind) {
        return result.messages().containsKey(kind) ? result.messages().get(kind).messages() : 0;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kill: {node: leader, at: 1s, restartAfter: 1s}",
                "stop: {node: 0, at: 1s, restartAfter: 1s}",
                "rollingRestart: {at: 1s, downtime: 1s, gap: 1s}",
                "trigger: {when: RECEIVE, type: TcpData, node: 0, nth: 5, inject: [kill: {node: self, lasts: 1s}]}"
            })
    void theMachineOfAProcessThatEndedRefusesClients(String fault) {
        RunResult result = run(TOY, "faults=[" + fault + "]");

        assertThat(sent(result, "TcpReset")).isGreaterThan(3);
        assertThat(result.errors().keySet()).noneMatch(error -> error.contains("timeout"));
        assertPassed(result);
    }

    @Test
    void theClientsOfACrashedServerTimeOut() {
        RunResult result = run(TOY, "faults=[crash: {node: 0, at: 1s}]");

        assertThat(sent(result, "TcpReset")).isZero();
        assertThat(result.errors()).containsKey("failed: timeout in connect");
    }

    @Test
    void aKilledMachineRefusesTheClientsOfEachOfItsGroups() {
        RunResult result = run(
                TOY, "groups=2", "nodes=2", "clients=2", "machines={count: 1}", "faults=[kill: {machine: 0, at: 1s}]");

        assertThat(result.faults()).extracting(FaultWindow::fault).containsExactly("kill machine 0 at 1s");
        assertThat(sent(result, "TcpReset")).isGreaterThan(6);
        assertThat(result.errors().keySet()).noneMatch(error -> error.contains("timeout"));
        assertPassedExcept(result, "progress");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "node: 1 | 1",
                "node: 3 | 1",
                "node: 1, peers: [3] | 1",
                "node: leader, group: 1, peers: [1] | 1",
                "machine: 0 | 2",
                "node: 1, peers: [2] | 0"
            })
    void aResetReachesOnlyTheConnectionsThatItNames(String targets, int connections) {
        RunResult result = run(
                TOY,
                "groups=2",
                "nodes=2",
                "clients=2",
                "machines={count: 1}",
                "options.client.connections=1",
                "faults=[resetConnection: {at: 1050ms, " + targets + "}]");

        assertThat(sent(result, "TcpReset")).isEqualTo(connections);
        assertThat(result.faults().get(0).noEffect() == null).isEqualTo(connections > 0);
        assertThat(result.status()).isEqualTo(CheckStatus.PASSED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{node: leader, at: 2s, restartAfter: 500ms}", "{nodes: [0, 1], at: 2s}"})
    void withoutSocketsOnlyClientsCanTellAKillFromACrash(String fields) {
        RunResult killed = run(RAFT, "faults=[kill: " + fields + "]", "checks.recovery=500ms", "clients=0");
        RunResult crashed = run(RAFT, "faults=[crash: " + fields + "]", "checks.recovery=500ms", "clients=0");

        assertThat(killed.fingerprint()).isEqualTo(crashed.fingerprint());
        assertThat(killed.verdicts()).isEqualTo(crashed.verdicts());
        assertThat(killed.measures()).isEqualTo(crashed.measures());
    }

    @Test
    void faultsWithoutEffectAreReported() {
        RunResult result = run(
                RAFT, "faults=[crash: {node: 0, at: 1s}, kill: {node: 0, at: 2s}, resetConnection: {node: 1, at: 2s}]");

        assertThat(result.faults().get(1).noEffect().reason()).contains("already down");
        assertThat(result.faults().get(2).noEffect().reason()).contains("no such socket was connected");
    }

    @Test
    void theJavaApiBuildsTheSameFaultsAsAScenarioFile() {
        Duration at = Duration.ofSeconds(1);
        String faults =
                "faults=[kill: {node: leader, at: 1s, lasts: 1s}, resetConnection: {node: 0, at: 1s, peers: 2}]";

        assertThat(scenario(RAFT, faults).faults().faults())
                .containsExactly(
                        Faults.at(at).leader().kill().lasting(at),
                        Faults.at(at).node(0).resetConnection().withPeers(2));
        assertThatThrownBy(() -> scenario(RAFT, faults.replace("peers: 2", "peers: 9")))
                .hasMessageContaining("faults[1].resetConnection.peers=9 must be a node id from 0 to 3");
    }

    @Test
    void aTestClusterKillsAndResets() {
        try (TestCluster cluster = TestCluster.start(scenario(TOY, "workload=null"))) {
            int server = cluster.awaitLeader();
            cluster.put("x", "1");
            cluster.resetConnection(server);
            cluster.kill(server);

            assertThat(cluster.isUp(server)).isFalse();
            cluster.restart(server);
            assertThat(cluster.awaitLeader()).isEqualTo(server);
        }
    }

    @Test
    void explorationGeneratesBothFaultsOnlyForSockets() {
        assertThat(generated(TOY)).contains(NodeFault.Kill.class, NodeFault.ResetConnection.class);
        assertThat(generated(RAFT)).doesNotContain(NodeFault.Kill.class, NodeFault.ResetConnection.class);
    }

    private static List<Class<?>> generated(String yaml) {
        SwarmStrategy strategy = new SwarmStrategy(new ClusterGenerator(scenario(yaml), Pins.NONE), false);
        return LongStream.range(0, 20)
                .mapToObj(strategy::scenario)
                .flatMap(scenario -> scenario.faults().faults().stream())
                .<Class<?>>map(Fault::getClass)
                .toList();
    }
}
