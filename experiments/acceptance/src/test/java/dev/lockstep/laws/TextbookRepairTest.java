package dev.lockstep.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.metric.MetricValues;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.FastCluster;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requires that datagram loss slows PBFT down without a cliff, from a LAN to a satellite link, even without a spare replica. One run misses that. */
@Tag("slow")
class TextbookRepairTest {

    /** Each of the three phases may need a repair, which takes a timeout and a round trip: about two lossless operations. */
    private static final double MAX_SLOWDOWN = 1 + 3 * 2;

    @ParameterizedTest
    @ValueSource(doubles = {0.5, 10, 50, 250, 600})
    void lossCostsAFewRoundTripsWithTwoOfSevenDown(double roundTripMillis) {
        double rate = Math.min(50, 3_000 / roundTripMillis);
        for (long seed : LawsTest.seeds(1, 10)) {
            double lossless = median(twoOfSevenDown(roundTripMillis, rate, 0), rate, seed);
            // request, pre-prepare, prepare, commit and reply, plus three fsyncs at their p90 and the CPU
            assertThat(lossless).isBetween(2.4 * roundTripMillis, 2.6 * roundTripMillis + 3 * 0.75 + 0.25);
            for (double loss : List.of(0.01, 0.05)) {
                Scenario lossy = twoOfSevenDown(roundTripMillis, rate, loss);
                assertThat(median(lossy, rate, seed))
                        .as("loss %s, seed %d", loss, seed)
                        .isLessThan(MAX_SLOWDOWN * lossless);
            }
        }
    }

    @Test
    void heavyLossOnALanCostsMilliseconds() {
        Scenario scenario = Scenario.fromYaml(FastCluster.MACHINES + """
                protocol: pbft
                network: {ordering: DATAGRAM, loss: 0.18}
                workload: {openLoop: {rate: 40}}
                duration: 30s
                """);
        for (long seed : LawsTest.seeds(1, 10)) {
            assertThat(median(scenario, 40, seed)).as("seed %d", seed).isLessThan(20);
        }
    }

    /** Three of a hundred requests miss the primary, so they decide the 99th percentile. */
    @Test
    void aRequestThatMissesThePrimaryWaitsForNoLongTimeout() {
        Scenario scenario = Scenario.fromYaml(
                "{protocol: pbft, network: {ordering: DATAGRAM, loss: 0.03}, workload: {openLoop: {rate: 100}}, duration: 20s}");

        assertThat(MetricValues.of(Runner.run(scenario, 1))
                        .get("latencyP99Millis")
                        .doubleValue())
                .isLessThan(20);
    }

    @ParameterizedTest
    @CsvSource({"250, 0, true", "600, 0, true", "250, 0.05, false", "600, 0.01, false"})
    void theDefaultTimeoutsSufficeWithoutLossOrWithSpareReplicas(int roundTripMillis, double loss, boolean twoAreDown) {
        assertThat(median(sevenReplicas(roundTripMillis, loss, twoAreDown), 5, 1))
                .isBetween(2.4 * roundTripMillis, 2.6 * roundTripMillis);
    }

    /**
     * Five replicas need all 4 + 16 + 20 datagrams of a batch, so 33 % of the batches need a repair at 1 % loss, and 87 % at 5 %. A repair takes
     * up to a status interval of 1 s and a round trip, so two exceed a view change timeout of 2 s.
     */
    @ParameterizedTest
    @CsvSource({"250, 0.05", "600, 0.01"})
    void repairsOutlastAShortTimeoutButNotTheAutomaticOne(int roundTripMillis, double loss) {
        assertThat(highestView(
                        sevenReplicas(roundTripMillis, loss, true),
                        "statusInterval: 1s, viewChangeTimeout: 2s, clients: {retryTimeout: 2s}"))
                .isGreaterThan(1);
        assertThat(highestView(twoOfSevenDown(roundTripMillis, 5, loss), "viewChangeTimeout: auto"))
                .isZero();
    }

    private static long highestView(Scenario scenario, String timeouts) {
        RunResult result = Runner.run(
                scenario.toBuilder().set("options", "{" + timeouts + "}").build(), 1);
        // progress is undecided if the run ends during a view change
        assertThat(result.status()).isIn(CheckStatus.PASSED, CheckStatus.UNDECIDED);
        return MetricValues.of(result).get("highestView").longValue();
    }

    private static Scenario sevenReplicas(int roundTripMillis, double loss, boolean twoAreDown) {
        return Scenario.fromYaml("{protocol: pbft, nodes: 7, duration: 60s, workload: {openLoop: {rate: 5}},"
                + " network: {ordering: DATAGRAM, loss: %s, topology: {mesh: {delay: %dms}}}, faults: [%s]}"
                        .formatted(loss, roundTripMillis / 2, twoAreDown ? "crash: {node: [5, 6], at: 3s}" : ""));
    }

    private static Scenario twoOfSevenDown(double roundTripMillis, double rate, double loss) {
        return ScenarioTree.parse("{protocol: pbft, nodes: 7, faults: [crash: {node: [5, 6], at: 3s}]}")
                .with(List.of(
                        "network.ordering=DATAGRAM",
                        "network.loss=" + loss,
                        "network.topology.mesh.delay=" + Math.round(500 * roundTripMillis) + "us",
                        "workload.openLoop.rate=" + rate,
                        "duration=" + Math.max(15_000, Math.round(240 * roundTripMillis)) + "ms"))
                .bind();
    }

    private static double median(Scenario scenario, double rate, long seed) {
        RunResult result = Runner.run(scenario, seed);
        // progress is undecided if the run ends during a long repair, so the throughput must show it
        assertThat(result.status()).isIn(CheckStatus.PASSED, CheckStatus.UNDECIDED);
        assertThat(result.wholeRunOperationsPerSecond()).isGreaterThan(0.8 * rate);
        return MetricValues.of(result).get("latencyP50Millis").doubleValue();
    }
}
