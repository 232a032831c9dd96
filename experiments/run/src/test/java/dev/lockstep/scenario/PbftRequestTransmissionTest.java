package dev.lockstep.scenario;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients send each request to all replicas, and a pre-prepare has only its digest. */
class PbftRequestTransmissionTest {

    @Test
    void largeValuesDoNotShortenBatches() {
        RunResult result = run("protocol: pbft, nodes: 4, clients: 1, network: {roundTrip: 100ms}, duration: 8s,"
                + " workload: {closedLoop: {outstanding: 300, operations: {readShare: 0, valueSize: 16KiB}}}");

        // sixteen batches of 128 KiB would be 112 requests per agreement of 150 ms
        assertThat(Objects.requireNonNull(result.window()).requests().operationsPerSecond())
                .isGreaterThan(800);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "network: {ordering: DATAGRAM, loss: 0.02}",
                "faults: [partition: {groups: [[4], [0]], at: 1s}]",
                "faults: [partition: {groups: [[4], [2, 3]], at: 1s}]"
            })
    void aCopyThatAReplicaDoesNotGetIsNotBlamedOnThePrimary(String fields) {
        RunResult result = run("protocol: pbft, nodes: 4, clients: 3, workload: {rate: 50}, duration: 8s, " + fields);

        assertThat(metric(result, "highestView")).isZero();
        assertThat(result.wholeRunLatency().p50Millis()).isLessThan(20);
    }

    private static RunResult run(String fields) {
        RunResult result = Runner.run(Scenario.fromYaml("{" + fields + "}"), 1);
        assertPassed(result);
        return result;
    }

    private static double metric(RunResult result, String name) {
        return Objects.requireNonNull(result.measures().get(name)).doubleValue();
    }
}
