package dev.lockstep.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.metric.MetricValues;
import dev.lockstep.scenario.CheckStatus;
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

/**
 * Requires that datagram loss slows PBFT down without a cliff, from a LAN to a satellite link, even without a spare replica. On slow links,
 * that needs the timeouts that the manual recommends.
 */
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
            // request, pre-prepare, prepare, commit and reply, plus the disk
            assertThat(lossless).isBetween(2.4 * roundTripMillis, 2.6 * roundTripMillis + 2);
            for (double loss : List.of(0.01, 0.05)) {
                assertThat(median(twoOfSevenDown(roundTripMillis, rate, loss), rate, seed))
                        .as("loss %s, seed %d", loss, seed)
                        .isLessThan(MAX_SLOWDOWN * lossless);
            }
        }
    }

    @Test
    void heavyLossOnALanCostsMilliseconds() {
        Scenario scenario = Scenario.fromYaml(
                "{protocol: pbft, network: {ordering: DATAGRAM, loss: 0.18}, workload: {openLoop: {rate: 40}}, duration: 30s}");
        for (long seed : LawsTest.seeds(1, 10)) {
            assertThat(median(scenario, 40, seed)).as("seed %d", seed).isLessThan(20);
        }
    }

    @ParameterizedTest
    @CsvSource({"250, 0, true", "600, 0, true", "250, 0.05, false", "600, 0.01, false"})
    void theDefaultTimeoutsSufficeWithoutLossOrWithSpareReplicas(int roundTripMillis, double loss, boolean twoAreDown) {
        assertThat(median(withDefaultTimeouts(roundTripMillis, loss, twoAreDown), 5, 1))
                .isBetween(2.4 * roundTripMillis, 2.6 * roundTripMillis);
    }

    /**
     * Five replicas need all 4 + 16 + 20 datagrams of a batch, so 33 % of the batches need a repair at 1 % loss, and 87 % at 5 %. A repair takes
     * up to a status interval of 1 s and a round trip, so two exceed the view change timeout of 2 s.
     */
    @ParameterizedTest
    @CsvSource({"250, 0.05", "600, 0.01"})
    void repairsThatOutlastTheDefaultTimeoutChangeTheView(int roundTripMillis, double loss) {
        assertThat(highestView(withDefaultTimeouts(roundTripMillis, loss, true)))
                .isGreaterThan(5);
        assertThat(highestView(twoOfSevenDown(roundTripMillis, 5, loss))).isZero();
    }

    private static long highestView(Scenario scenario) {
        RunResult result = Runner.run(scenario, 1);
        // progress is undecided if the run ends during a view change
        assertThat(result.status()).isIn(CheckStatus.PASSED, CheckStatus.UNDECIDED);
        return MetricValues.of(result).get("highestView").longValue();
    }

    private static Scenario withDefaultTimeouts(int roundTripMillis, double loss, boolean twoAreDown) {
        return Scenario.fromYaml("{protocol: pbft, nodes: 7, duration: 60s, workload: {openLoop: {rate: 5}},"
                + " network: {ordering: DATAGRAM, loss: %s, topology: {mesh: {delay: %dms}}}, faults: [%s]}"
                        .formatted(loss, roundTripMillis / 2, twoAreDown ? "crash: {node: [5, 6], at: 3s}" : ""));
    }

    private static Scenario twoOfSevenDown(double roundTripMillis, double rate, double loss) {
        long statusMillis = Math.max(1_000, Math.round(16 * roundTripMillis));
        return ScenarioTree.parse("{protocol: pbft, nodes: 7, faults: [crash: {node: [5, 6], at: 3s}]}")
                .with(List.of(
                        "network.ordering=DATAGRAM",
                        "network.loss=" + loss,
                        "network.topology.mesh.delay=" + Math.round(500 * roundTripMillis) + "us",
                        "options.statusInterval=" + statusMillis + "ms",
                        "options.viewChangeTimeout=" + 2 * statusMillis + "ms",
                        "options.clients.retryTimeout=" + 2 * statusMillis + "ms",
                        "workload.openLoop.rate=" + rate,
                        "duration=" + 15 * statusMillis + "ms"))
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
