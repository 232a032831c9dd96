package dev.lockstep.protocols;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.memory.MemoryMetrics;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.scenario.FastCluster;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** PBFT repairs the loss of a datagram within a few round trips. */
class PbftDatagramLossTest {

    private static final String LOSSY = FastCluster.MACHINES + """
            protocol: pbft
            network: {ordering: DATAGRAM, loss: 0.01}
            workload: {openLoop: {rate: 100}}
            duration: 6s
            """;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nodes=4",
                "nodes=7",
                "faults=[crash: {node: 2, at: 2s}]",
                "workload.openLoop.operations={readShare: 0, valueSize: 4kB}",
                "options.log={checkpointInterval: 2, watermarkDistance: 16}"
            })
    void aLossCostsNeitherDowntimeNorAStateTransfer(String change) {
        RunResult result = run(change);

        assertPassed(result);
        assertThat(metric(result, "latencyP50Millis")).isLessThan(3);
        assertThat(metric(result, "downtimeSeconds")).isZero();
        assertThat(metric(result, "stateTransfers")).isZero();
    }

    @Test
    void aFullLogRequestsTheLostCheckpoints() {
        RunResult result =
                run("options.log={checkpointInterval: 2, watermarkDistance: 2}", "faults=[crash: {node: 2, at: 0s}]");

        assertThat(metric(result, "latencyP50Millis")).isLessThan(3);
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "network.topology.mesh.delay=150ms",
                "network.topology.mesh.delay=500ms",
                "network.topology.mesh.delay={exponential: {mean: 5ms}}",
                "network.bandwidth=200kbps"
            })
    void aSlowClusterSendsFewExtraMessages(String change) {
        // slow start would move the measurement window past the first batches, which are small
        double withoutRepair = metric(
                run("network.loss=0", change, "network.ordering=IN_ORDER", "network.congestionControl=NONE"),
                "messagesPerOperation");

        assertThat(metric(run("network.loss=0", change), "messagesPerOperation"))
                .isLessThan(1.1 * withoutRepair);
    }

    @Test
    void requestsBackOffWhileThereIsNoQuorum() {
        // a constant delay, because a commit that overtakes its prepare suggests loss, which slows the backoff
        RunResult result =
                run("network.loss=0", "network.topology.mesh.delay=250us", "faults=[crash: {node: [1, 2], at: 3s}]");

        // 7 doublings from 1 ms to 125 ms, 8 such intervals until the view change, 16 batches in flight, and 2 replicas
        // with 3 peers each
        assertThat(result.messages())
                .hasEntrySatisfying("Nack", sent -> assertThat(sent.messages()).isBetween(1L, (7L + 8) * 16 * 2 * 3));
    }

    /** Whole slots below the low watermark would triple the log, which is most of this state. */
    @Test
    void repairDoesNotDoubleTheStateOfAReplica() {
        assertThat(maxStateBytes("network.ordering=DATAGRAM"))
                .isLessThan(2 * maxStateBytes("network.ordering=IN_ORDER"));
    }

    @Test
    void inOrderLinksGetNoRepair() {
        assertThat(run("network.ordering=IN_ORDER").messages()).doesNotContainKey("Nack");
    }

    private static double maxStateBytes(String links) {
        return metric(
                run(links, "network.loss=0", "options.authentication=SIGNATURES", "memory.limit=1GB"),
                MemoryMetrics.MAX);
    }

    private static RunResult run(String... changes) {
        return Runner.run(ScenarioTree.parse(LOSSY).with(List.of(changes)).bind(), 1);
    }

    private static double metric(RunResult result, String name) {
        return MetricValues.of(result).get(name).doubleValue();
    }
}
