package dev.lockstep.scenario;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClientFailoverTest {

    private static final String RAFT = "protocol: raft, options: {initialState: {term: 1, leader: 0}}";
    private static final String ATTACHED =
            "protocol: raft, options: {initialState: {term: 1, leader: 0}, requests: {forwarding: true, timeout: 3s}}";
    private static final String REGIONS =
            "network: {topology: {regions: {names: [eu-west-1, us-east-1, us-west-2]}}}, clients: 3";
    private static final String WRITES = "workload: {openLoop: {start: 1s, rate: 40, operations: {readShare: 0}}}";

    @ParameterizedTest
    @CsvSource({"PUT, GET", "GET, PUT"})
    void readsAndWritesFindANewLeaderTogether(String first, String second) {
        RunResult result = run(
                RAFT,
                "clients: 1, faults: [crash: {node: 0, at: 1s}]",
                "workload: {script: [%s, %s, %s]}"
                        .formatted(operation("500ms", second), operation("4s", first), operation("6s", second)));

        assertThat(result.operations().succeeded()).isEqualTo(3);
        assertThat(result.wholeRunLatency().maxMillis()).isBetween(1000.0, 1100.0);
        assertThat(result.wholeRunLatency().p50Millis()).isLessThan(10);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aGracefulStopOfEachServerCostsMilliseconds(int groups) {
        RunResult result = run(
                RAFT,
                "groups: %d, nodes: %d, clients: %d".formatted(groups, 3 * groups, 2 * groups),
                "workload: {openLoop: {start: 1s, rate: 60}}",
                "faults: [rollingRestart: {at: 2s, downtime: 200ms, gap: 600ms}]");

        assertThat(result.wholeRunLatency().maxMillis()).isLessThan(100);
    }

    @ParameterizedTest
    @ValueSource(strings = {ATTACHED, "protocol: rumor", "protocol: broadcast"})
    void anExitCostsNoTimeoutButACrashCostsOne(String system) {
        String fault = "clients: 3, faults: [%s: {node: 1, at: 2s}]";

        assertThat(run(system, WRITES, fault.formatted("kill"))
                        .wholeRunLatency()
                        .maxMillis())
                .isLessThan(100);
        assertThat(run(system, WRITES, fault.formatted("crash"))
                        .wholeRunLatency()
                        .maxMillis())
                .isBetween(900.0, 1100.0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            protocol: raft, options: {initialState: {term: 1, leader: 0}, retryTimeout: 400ms} | 0.8
            protocol: raft, options: {initialState: {term: 1, leader: 0}, retryTimeout: 400ms, requests: {forwarding: true, timeout: 2s}} | 0.8
            protocol: raft, options: {initialState: {term: 1, leader: 0}, retryTimeout: 400ms, requests: {forwarding: true, timeout: 2s, members: [0]}} | 0.8
            protocol: raft, options: {initialState: {term: 1, leader: 0}, requests: {forwarding: true, timeout: 2s, atMostOnce: true}} | 0.8
            protocol: raft, options: {initialState: {term: 1, leader: 0}, retryTimeout: 400ms, reads: {mode: FOLLOWER_READ_INDEX}} | 0.8
            protocol: gossip | 0.8
            protocol: rumor | 0
            protocol: broadcast | 0
            protocol: swim, options: {extensions: {userEvents: {enabled: true}}} | 0
            """)
    void aServerThatStallsAndRestartsCausesNoStormOfRequests(String system, double readShare) {
        Scenario scenario = Scenario.fromYaml("""
                {%s, nodes: 3, clients: 1, duration: 6s,
                 network: {ordering: DATAGRAM, latency: {uniform: {min: 500us, max: 6ms}}},
                 workload: {closedLoop: {outstanding: 24, thinkTime: {exponential: {mean: 250ms}}, start: 200ms, stop: 3s,
                                         operations: {readShare: %s}}},
                 faults: [stall: {node: 0, at: 1s, lasts: 817ms}, crash: {node: 0, at: 1311ms, restartAfter: 100ms},
                          crash: {node: 0, at: 1640ms, restartAfter: 100ms}]}
                """.formatted(system, readShare));
        RunResult result = Runner.run(scenario, 1);

        assertThat(result.operations().invoked()).isGreaterThan(50);
        assertThat(result.messages().values().stream()
                        .mapToLong(kind -> kind.messages())
                        .max()
                        .orElseThrow())
                .isLessThan(20 * result.operations().invoked());
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 5, 7})
    void responsesThatArriveAfterTheNoticeOfAnExitCostNoTimeout(long seed) {
        Scenario scenario = Scenario.fromYaml("{" + ATTACHED + """
                , nodes: 3, clients: 3, duration: 2s, network: {latency: {uniform: {min: 1ms, max: 5ms}}},
                workload: {closedLoop: {outstanding: 30, start: 400ms, stop: 600ms, operations: {readShare: 0}}},
                faults: [kill: {node: 1, at: 500ms}]}""");

        assertThat(Runner.run(scenario, seed).wholeRunLatency().maxMillis()).isLessThan(100);
    }

    @Test
    void anExitIsSilentAcrossAPartition() {
        RunResult result = run(
                "protocol: gossip, clients: 3",
                "workload: {script: [" + operation("3s", "GET") + "]}",
                "faults: [partition: {groups: [[0], [1, 2, 3, 4, 5]], at: 1s, lasts: 4s}, kill: {node: 0, at: 2s}]");

        assertThat(result.wholeRunLatency().maxMillis()).isBetween(1000.0, 1010.0);
    }

    @Test
    void anExitIsNoticedAfterTheDelayOfTheLink() {
        RunResult result = run(
                "protocol: gossip, clients: 3, network: {topology: {mesh: {delay: 100ms}}}",
                "workload: {script: [" + operation("2s", "GET") + "]}",
                "faults: [kill: {node: 0, at: 2s}]");

        assertThat(result.wholeRunLatency().maxMillis()).isBetween(300.0, 301.0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill", "crash", "pause"})
    void aClientReturnsToItsOwnReplica(String fault) {
        RunResult result = run(
                "protocol: gossip",
                REGIONS,
                "workload: {script: [%s, %s]}".formatted(operation("1100ms", "PUT"), operation("5s", "GET")),
                "faults: [%s: {node: 0, at: 1s, lasts: 2s}]".formatted(fault));

        assertThat(result.wholeRunLatency().minMillis()).isLessThan(20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1500ms", "3300ms"})
    void aPartitionThatHealsCostsNoSecondTimeout(String lasts) {
        RunResult result = Runner.run(Scenario.fromYaml("""
                protocol: gossip
                nodes: 3
                clients: 1
                network: {topology: {regions: {names: [eu-west-1, us-east-1, us-west-2]}}}
                workload: {closedLoop: {thinkTime: 100ms, operations: {readShare: 0}}}
                faults: [partition: {groups: [[0], [1, 2, 3]], at: 2s, lasts: %s}]
                window: {from: 9s}
                duration: 10s
                """.formatted(lasts)), 1);

        assertThat(result.operations().abandoned()).isEqualTo(1);
        assertThat(result.window().requests().latency().maxMillis()).isLessThan(20);
    }

    @Test
    void aReplicaThatStaysDownCostsAClientOneTimeout() {
        RunResult result = run(
                "protocol: gossip, clients: 3",
                "workload: {closedLoop: {start: 1s, thinkTime: 100ms, operations: {readShare: 0}}}",
                "faults: [crash: {node: 0, at: 2s}]");

        assertThat(result.operations().abandoned()).isEqualTo(1);
    }

    @Test
    void aMemberThatCrashesAfterAcknowledgingARequestCostsOneTimeout() {
        RunResult result = run(
                ATTACHED,
                "clients: 2, network: {topology: {mesh: {delay: 10ms}}}",
                "workload: {script: [{at: 2s, client: 1, kind: PUT, value: a}]}",
                "faults: [crash: {node: 1, at: 2015ms}]");

        assertThat(result.wholeRunLatency().maxMillis()).isBetween(1000.0, 1200.0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"protocol: raft", "preset: etcd-3.5"})
    void idleClientsBackOffWhileThereIsNoLeader(String system) {
        RunResult result = Runner.run(
                Scenario.fromYaml("{" + system + ", nodes: 3, clients: 10, duration: 60s,"
                        + " workload: {openLoop: {start: 59999ms, rate: 1}},"
                        + " faults: [partition: {groups: [[0], [1], [2]], at: 0s, lasts: 2m}]}"),
                1);

        assertThat(Objects.requireNonNull(result.messages().get("ClientRequest"))
                        .messages())
                .isLessThan(10 * 15);
    }

    private static String operation(String at, String kind) {
        return "{at: %s, client: 0, kind: %s%s}".formatted(at, kind, kind.equals("PUT") ? ", value: v" + at : "");
    }

    private static RunResult run(String... fields) {
        String yaml = String.join(", ", fields);
        RunResult result = Runner.run(
                Scenario.fromYaml("{duration: 8s, " + (yaml.contains("nodes:") ? "" : "nodes: 3, ") + yaml + "}"), 1);
        assertPassed(result);
        return result;
    }
}
