package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The reach of an overlay falls with an overload, and not with a slow network. */
@Tag("ci")
class OverlayReachTest {
    private static final String OVERLOAD =
            "nodes: 12, network: {latency: 40ms, bandwidth: 1Mbps}, workload: {rate: 15, valueSize: 10kB}, ";

    private static RunResult run(String fields) {
        return Runner.run(Scenario.fromYaml("{" + fields + "}"), 1);
    }

    private static double value(RunResult result, String metric) {
        return result.measures().get(metric).doubleValue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            protocol: gossipsub, duration: 20s               | reliability
            protocol: gossipsub                              | reliability
            protocol: broadcast, duration: 20s               | reliability
            protocol: broadcast                              | reliability
            protocol: rumor, options: {k: 4}, duration: 120s | deliveryRatio
            """)
    void aboveCapacityTheReachIsAboutTheDeliveredFraction(String fields, String reach) {
        RunResult result = run(OVERLOAD + fields);

        assertThat(value(result, reach)).isLessThan(0.8).isCloseTo(value(result, "reachedShare"), within(0.15));
        assertThat(result.lowerBounds()).contains("deliveryP99Seconds").doesNotContain(reach);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "network: {}, workload: {rate: 20}",
                "network: {latency: 300ms}, workload: {rate: 5}",
                "network: {latency: 300ms, loss: 0.05}, workload: {rate: 2}",
                "network: {latency: 300ms}, workload: {rate: 0.5, valueSize: 500kB}",
                "network: {latency: 40ms, loss: 0.02}, workload: {rate: 0.5, valueSize: 50kB}",
                "network: {latency: 40ms, bandwidth: 1Mbps}, workload: {rate: 0.5, valueSize: 10kB}"
            })
    void belowCapacityMessagesInFlightCostNoReach(String conditions) {
        String fields = "nodes: 30, window: {from: 20s}, " + conditions;

        assertThat(value(run("protocol: gossipsub, " + fields), "reliability")).isEqualTo(1);
        // HyParView really loses messages while its links change: during slow joins, or if keep-alives wait behind
        // large values
        assertThat(value(run("protocol: broadcast, options: {patience: 20}, " + fields), "reliability"))
                .isEqualTo(1);
        assertThat(value(
                        run("protocol: rumor, options: {removal: NEVER, period: 2s}, duration: 90s, " + fields),
                        "deliveryRatio"))
                .isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"gossipsub, 11s", "gossipsub, 14s", "broadcast, 11s", "broadcast, 14s"})
    void anOverloadThatIsShorterThanTheDeadlineIsNotReliable(String protocol, String duration) {
        assertThat(value(run(OVERLOAD + "protocol: " + protocol + ", duration: " + duration), "reliability"))
                .isLessThan(0.8);
    }

    /** The first messages meet empty queues, and the others wait in them for longer than a repair takes. */
    @ParameterizedTest
    @ValueSource(strings = {"14s", "17s", "20s", "24s"})
    void messagesThatWaitInQueuesAreNotLeftOut(String duration) {
        RunResult result = run("protocol: gossipsub, nodes: 10, network: {latency: 40ms, bandwidth: 1Mbps}, "
                + "workload: {rate: 20, valueSize: 50kB}, duration: " + duration);

        assertThat(value(result, "reliability")).isCloseTo(value(result, "reachedShare"), within(0.15));
    }

    @Test
    void aBoundedSendQueueCountsWhatItDrops() {
        String bounded = "protocol: gossipsub, options: {sendQueue: 4, sendWindowBytes: 20000}, ";

        assertThat(value(run(bounded + OVERLOAD), "droppedCopies")).isPositive();
        assertThat(value(run("protocol: gossipsub, " + OVERLOAD), "droppedCopies"))
                .isZero();
        assertThat(value(run(bounded + OVERLOAD.replace("rate: 15", "rate: 0.3")), "droppedCopies"))
                .isZero();
    }
}
