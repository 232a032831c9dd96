package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.metric.MetricValues;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** On a WAN, a client that looks for the leader and opens a session misses the deadline, although the cluster is healthy. */
class ClientStartupTest {

    private static final String WAN = """
            protocol: raft
            workload: {openLoop: {rate: 200}}
            duration: 20s
            network: {topology: {mesh: {delay: 150ms}}}
            """;

    private static RunResult run(String changes) {
        return Runner.run(
                ScenarioTree.parse(WAN + FastCluster.MACHINES)
                        .with(List.of(changes.split(";")))
                        .bind(),
                2);
    }

    private static double metric(RunResult result, String name) {
        return MetricValues.of(result).get(name).doubleValue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "network.topology.mesh.delay=200ms",
                "network.topology.mesh.delay=300ms;deadline=2s",
                "network.topology.mesh.delay=25ms;deadline=200ms;workload={closedLoop: {}}",
                "workload.openLoop.rate=5",
                "clients=100",
                "groups=3;nodes=9;clients=6"
            })
    void aHealthyClusterIsFullyAvailable(String changes) {
        assertThat(metric(run(changes), "availability")).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            options={electionTimeoutMin: 60s, electionTimeoutMax: 70s} | 0
            faults=[crash: {node: [0, 1, 2], at: 0s}]                  | 0
            faults=[pause: {node: [0, 1, 2], at: 1100ms, lasts: 3s}]   | 0.76
            faults=[isolate: {node: 5, at: 0s}]                        | 0.80
            faults=[isolate: {node: 5, at: 0s, lasts: 4s}]             | 0.95
            clients=100;faults=[isolate: {node: 5, at: 0s, lasts: 6s}] | 0.98
            """)
    void aStartUpThatFailsOrHasAFaultIsNotExcused(String changes, double availability) {
        RunResult result = run("network.congestionControl=NONE;options.retryTimeout=1s;" + changes);

        assertThat(metric(result, "availability")).isCloseTo(availability, within(0.01));
    }
}
