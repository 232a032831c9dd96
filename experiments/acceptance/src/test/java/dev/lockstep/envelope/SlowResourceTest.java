package dev.lockstep.envelope;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.metric.Metrics;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.Verdicts;
import dev.lockstep.scenario.faults.ProtocolTimeouts;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Below capacity and without a fault, the leader stays and the load is served, whichever single resource is slow. */
class SlowResourceTest {

    private static final int OPERATIONS = 600;

    /** The operations that each of the five clients has in flight while the capacity is measured. */
    private static final int OUTSTANDING = 4;

    private static final int MIN_SECONDS = 2;

    private static final int GOSSIP_REPLICAS = 5;
    private static final double SATURATED = 0.9;

    private static final List<String> SYSTEMS = List.of(
            "protocol: raft",
            "protocol: raft, nodes: 9, options: {persistence: BLOCKING}",
            "protocol: pbft, nodes: 4",
            "protocol: pbft, nodes: 7, options: {authentication: SIGNATURES}",
            "protocol: gossip");

    private static final List<String> RESOURCES = List.of(
            "disk.fsync=300ms",
            "disk.fsync=3s",
            "disk.fsync={exponential: {mean: 400ms}}",
            "disk.writeByteNanos=1000000",
            "overrides=[{nodes: [0, 1, 2], disk: {fsync: 2s}}]",
            "costs.apply=100ms",
            "costs.apply=2s",
            "costs.sendMessage=100ms",
            "costs.receiveMessage=100ms",
            "costs.sendByteNanos=1000000",
            "costs.timeout=200ms",
            "costs.snapshotKib=50ms",
            "costs.digest=50ms",
            "costs.makeMac=50ms",
            "costs.checkMac=50ms",
            "costs.sign=500ms",
            "costs.checkSignature=200ms",
            "network.roundTrip=3s",
            "network.bandwidth.rate=20kbps",
            "network.bandwidth.rate=1Mbps; workload.valueSize=100kB");

    static Stream<Arguments> cells() {
        return SYSTEMS.stream().flatMap(system -> RESOURCES.stream().map(resource -> Arguments.of(system, resource)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "protocol: raft | disk.fsync=3s",
                "protocol: raft | costs.apply=100ms",
                "protocol: pbft, nodes: 4 | disk.fsync=300ms",
                "protocol: pbft, nodes: 4 | costs.sendMessage=100ms"
            })
    void theLeaderStays(String system, String resource) {
        assertServed(system, resource);
    }

    @Tag("slow")
    @Tag("full")
    @ParameterizedTest
    @MethodSource("cells")
    void theLeaderStaysInEverySystem(String system, String resource) {
        assertServed(system, resource);
    }

    private static void assertServed(String system, String resource) {
        double capacity = system.contains("gossip") ? capacityOfGossip(system, resource) : capacity(system, resource);
        for (double load : new double[] {0.1, 0.7}) {
            double rate = load * capacity;
            RunResult result =
                    run(system, resource, "openLoop", "rate: " + rate, Math.max(MIN_SECONDS, OPERATIONS / capacity));

            String cell = system + ", " + resource + " at " + rate + " op/s";
            Verdicts.assertPassed(result);
            assertThat(metric(result, "leaderChanges") + metric(result, "highestView"))
                    .as(cell)
                    .isZero();
            assertThat(result.operations().succeeded())
                    .as(cell)
                    .isPositive()
                    .isEqualTo(result.operations().invoked());
        }
    }

    /** Returns the throughput of a closed loop that is long enough to serve several hundred operations. */
    private static double capacity(String system, String resource) {
        for (double seconds = MIN_SECONDS; seconds < 100_000; seconds *= 4) {
            RunResult result = run(system, resource, "closedLoop", "outstanding: " + OUTSTANDING, seconds);
            if (result.operations().succeeded() > OPERATIONS) {
                return result.value(Metrics.THROUGHPUT).orElseThrow();
            }
        }
        throw new AssertionError(system + " serves no load with " + resource);
    }

    /**
     * Gossip acknowledges a write before it spreads, so a closed loop omits the work of the other replicas, and their exchanges.
     * Returns the highest rate that saturates no CPU or NIC.
     */
    private static double capacityOfGossip(String system, String resource) {
        double closedLoop = capacity(system, resource) / GOSSIP_REPLICAS;
        for (double rate = closedLoop; rate > closedLoop / 100; rate *= 0.8) {
            RunResult result =
                    run(system, resource, "openLoop", "rate: " + rate, Math.max(MIN_SECONDS, OPERATIONS / rate));
            if (result.value(Metrics.CPU_UTILIZATION).orElseThrow() < SATURATED
                    && result.value(Metrics.NIC_UTILIZATION).orElse(0) < SATURATED) {
                return rate;
            }
        }
        throw new AssertionError(system + " is saturated at any load with " + resource);
    }

    /** Runs a load that begins after the first election, and leaves time for its last operations. */
    private static RunResult run(String system, String resource, String loop, String load, double seconds) {
        ScenarioTree tree = ScenarioTree.parse("{" + system + ", workload: {" + loop + ": {" + load + "}}}")
                .with(List.of(resource.split("; ")));
        long timeout =
                Collections.max(ProtocolTimeouts.of(tree.bind().deployment())).toSeconds();
        long start = 2 * timeout;
        long stop = start + (long) Math.ceil(seconds);
        String path = "workload." + loop;
        List<String> times = List.of(
                path + ".start=" + start + "s", path + ".stop=" + stop + "s", "duration=" + (stop + 4 * timeout) + "s");
        return Runner.run(tree.with(times).bind(), 1);
    }

    /** A protocol without leaders or views has neither metric. */
    private static double metric(RunResult result, String name) {
        return Objects.requireNonNullElse(result.measures().get(name), 0).doubleValue();
    }
}
