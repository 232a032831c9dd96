package dev.lockstep.measure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.metric.MetricValues;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Outages and lower bounds of correct clusters whose requests take longer than on a LAN. */
class SlowNetworkTest {

    private static Map<String, Number> run(String changes) {
        ScenarioTree wan = ScenarioTree.parse("""
                protocol: raft
                nodes: 4
                network: {topology: {mesh: {delay: 100ms}}}
                disk: {fsync: 1ms}
                workload: {openLoop: {rate: 30}}
                duration: 10s
                """);
        return MetricValues.of(Runner.run(wan.with(List.of(changes.split("; "))).bind(), 1));
    }

    @Test
    void theThresholdIncludesTheSlowestDiskAndTheBatchDelay() {
        assertThat(run("options.replication.batchDelay=7ms; overrides=[{nodes: [2], disk: {fsync: 25ms}}]"))
                .containsEntry("outageThresholdSeconds", 0.907);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "network={roundTrip: 80ms}; workload.openLoop.operations.valueSize=256KiB",
                "network={roundTrip: 80ms}; workload.openLoop.operations.valueSize=2MB; protocol=pbft",
                "network={roundTrip: 80ms, maxWindow: 64KiB}; workload.openLoop.operations.valueSize=512KiB",
                "network={roundTrip: 1ms, bandwidth: 50Mbps}; workload.openLoop.operations.valueSize=512KiB",
                "network={roundTrip: 1ms}; disk.writeByteNanos=200; workload.openLoop.operations.valueSize=512KiB",
                "network={roundTrip: 80ms}; workload.openLoop.operations.valueSize=1MB; protocol=gossip"
            })
    void theTransferOfALargeValueIsNoOutage(String changes) {
        String occasionalWrites =
                "workload={openLoop: {rate: 0.2, arrivals: CONSTANT, operations: {readShare: 0}}}; duration=80s; "
                        + "faults=[degrade: {delay: 1us, at: 20s, lasts: 1s, every: 4s}]; ";

        assertThat(run(occasionalWrites + changes)).containsEntry("downtimeSeconds", 0.0);
    }

    @Test
    void theThresholdAllowsForTheSmallWindowOfALossyLink() {
        Map<String, Number> values = run(
                "network={roundTrip: 20ms, loss: 0.01}; workload={rate: 0.5, readShare: 0, valueSize: 256KiB}; duration=60s");

        assertThat(1e3 * values.get("outageThresholdSeconds").doubleValue())
                .isGreaterThan(values.get("latencyP50Millis").doubleValue());
    }

    @Test
    void aFailoverWithLargeValuesIsAnOutage() {
        assertThat(run("network={roundTrip: 80ms}; workload={rate: 2, readShare: 0, valueSize: 256KiB}; duration=20s; "
                                + "faults=[crash: {node: leader, at: 10s}]")
                        .get("outages"))
                .isEqualTo(1L);
    }

    @Test
    void aHealthySatelliteLinkMissesTheDeadlineButHasALatencyAndNoOutage() {
        Map<String, Number> values = run("network.topology.mesh.delay=300ms; duration=20s");
        assertThat(values)
                .containsEntry("availability", 0.0)
                .containsEntry("downtimeSeconds", 0.0)
                .containsEntry("failedShare", 0.0);
        assertThat(LowerBound.highest(values.get("latencyP99Millis"))).isBetween(1_200.0, 2_400.0);
    }

    @Test
    void theOutageOfALoadPeakIsNotTheImpactOfAHealedFault() {
        RunResult result = Runner.run(Scenario.fromYaml("""
                protocol: raft
                nodes: 3
                network: {bandwidth: 2Mbps}
                workload: {openLoop: {rate: {spike: {base: 5, peak: 100, at: 8s, lasts: 2s}}, operations: {readShare: 0, valueSize: 5kB}}}
                faults: [pause: {node: follower, at: 4s, lasts: 100ms}]
                duration: 20s
                """), 1);
        assertThat(result.measures().get("downtimeSeconds").doubleValue()).isGreaterThan(2);
        assertThat(result.faultImpacts().get(0).outageSeconds()).isLessThan(0.2);
    }

    @Test
    void distantClientsDoNotHideAFastFailover() {
        assertThat(
                        run("network.topology.mesh={delay: 1ms, clientDelay: 400ms}; workload.openLoop.rate=5; duration=15s; "
                                        + "options={electionTimeoutMin: 150ms, electionTimeoutMax: 300ms, heartbeatInterval: 50ms}; "
                                        + "faults=[kill: {node: leader, at: 8s}]")
                                .get("outages"))
                .isEqualTo(1L);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "faults=[degrade: {delay: 1ms, at: 8s, lasts: 40ms, every: 50ms, times: 40}]",
                "faults=[crash: {node: follower, at: 9950ms}]",
                "protocol=pbft; faults=[isolate: {node: follower, at: 9950ms}]",
                "protocol=gossip; faults=[crash: {node: 1, at: 9950ms}]",
                "groups=2; nodes=6; clients=4; faults=[pause: {node: follower, at: 9950ms, lasts: 1s}]"
            })
    void aHarmlessFaultJustBeforeTheEndIsNoDowntime(String changes) {
        assertThat(run(changes)).containsEntry("downtimeSeconds", 0.0).containsEntry("outageMaxSeconds", 0.0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "faults=[crash: {node: leader, at: 9950ms}]",
                "faults=[crash: {node: leader, at: 9950ms, lasts: 10ms}]",
                "faults=[isolate: {node: leader, at: 9950ms}, degrade: {delay: 1ms, at: 9990ms}]",
                "faults=[degrade: {loss: 1, at: 9950ms}]",
                "faults=[degrade: {delay: 5s, at: 9s}]",
                "protocol=pbft; faults=[crash: {node: [2, 3], at: 9950ms}]",
                "protocol=pbft; faults=[byzantine: {node: 0, behaviour: silent, at: 9950ms}]",
                "protocol=gossip; faults=[crash: {node: all, at: 9950ms}]",
                "groups=2; nodes=6; clients=4; machines={count: 3}; faults=[crash: {machine: [0, 1], at: 9950ms}]",
                "groups=2; nodes=6; clients=4; faults=[pause: {node: leader, at: 9950ms, lasts: 1s}]"
            })
    void anOutageThatHasJustBegunIsALowerBound(String changes) {
        assertThat(run(changes).get("downtimeSeconds")).isInstanceOf(LowerBound.class);
    }
}
