package dev.lockstep.laws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.lockstep.metric.MetricValues;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that metrics mean the same under restarts, and that churn follows renewal theory, from a LAN to a satellite link. */
@Tag("slow")
class TextbookRestartsTest {
    private static final String STORE = "protocol: gossip, nodes: 5, clients: 5,"
            + " workload: {openLoop: {rate: 40, operations: {readShare: 0, keys: {count: 30}}}}";

    /** Round trips from 0.5 ms to 600 ms. */
    static Stream<String> networks() {
        return Stream.of("250us", "40ms", "300ms")
                .flatMap(delay -> Stream.of("0", "0.02")
                        .map(loss -> "network: {topology: {mesh: {delay: %s}}, loss: %s}".formatted(delay, loss)));
    }

    /** Every member knows of the first crash before the second member returns, so its downtime cannot matter. */
    @ParameterizedTest
    @MethodSource("networks")
    void detectionDoesNotDependOnTheDowntime(String network) {
        String fields = "protocol: swim, nodes: 12, duration: %ds,"
                + " faults: [crash: {node: 3, at: 5s}, crash: {node: 7, at: 6s%s}]";
        RunResult reference = run(network, fields.formatted(60, ""));
        for (int seconds : List.of(30, 240)) {
            RunResult result = run(network, fields.formatted(seconds + 20, ", restartAfter: " + seconds + "s"));

            for (String metric :
                    List.of("firstDetectionMaxSeconds", "lastDetectionMeanSeconds", "lastDetectionMaxSeconds")) {
                assertThat(value(result, metric))
                        .as(metric)
                        .isEqualTo(value(reference, metric))
                        .isLessThan(30);
            }
        }
    }

    @Test
    void aMemberThatReturnsToAnEmptyClusterDetectsNothing() {
        RunResult result = run(
                "protocol: swim, nodes: 2, duration: 90s",
                "faults: [crash: {node: 0, at: 5s, restartAfter: 40s}, crash: {node: 1, at: 5100ms}]");

        assertThat(result.measures())
                .containsEntry("crashesDetected", 0L)
                .doesNotContainKey("firstDetectionMeanSeconds");
    }

    /** Node 0 knew of the first crash of node 1, but restarts, and sleeps through the second. */
    @Test
    void aRestartedMemberMustDetectTheNextCrashAgain() {
        RunResult result = run(
                "protocol: swim, nodes: 4, duration: 150s",
                "faults: [crash: {node: 1, at: 2s, restartAfter: 40s}, crash: {node: 0, at: 35s, restartAfter: 25s},"
                        + " pause: {node: 0, at: 80s, lasts: 100s}, crash: {node: 1, at: 81s}]");

        assertThat(result.measures()).containsEntry("crashesPartlyDetected", 1L);
    }

    @ParameterizedTest
    @MethodSource("networks")
    void aRollingRestartLosesWritesOnlyWithItsDisks(String network) {
        String fields =
                "duration: 32s, faults: [rollingRestart: {at: 5s, downtime: 3s, gap: 2s, graceful: false, disk: %s}]";

        assertThat(run(network, STORE, fields.formatted("KEEP")).measures())
                .containsEntry("lostWrites", 0L)
                .containsEntry("offlineWrites", 0L);
        assertThat(value(run(network, STORE, fields.formatted("WIPE")), "lostWrites"))
                .isPositive();
    }

    /** The isolated replica has synced only its older writes. Each write is lost or not, whether or not the replica returns. */
    @ParameterizedTest
    @ValueSource(strings = {"", ", restartAfter: 3s"})
    void aPowerFailureLosesOnlyUnsyncedWrites(String restart) {
        String fields =
                "options: {period: 1s}, duration: 12s, faults: [partition: {groups: [[0, 5], [1..4, 6..9]], at: 2s, lasts: 4s},"
                        + " crash: {node: 0, at: 5900ms, disk: %s" + restart + "}]";
        RunResult kept = run(STORE, fields.formatted("KEEP"));
        RunResult unsynced = run(STORE, fields.formatted("LOSE_UNSYNCED"));
        double wiped = value(run(STORE, fields.formatted("WIPE")), "lostWrites");

        assertThat(value(kept, "lostWrites")).isZero();
        assertThat(value(kept, "offlineWrites")).isEqualTo(restart.isEmpty() ? wiped : 0);
        assertThat(value(unsynced, "lostWrites")).isStrictlyBetween(0.0, wiped);
    }

    /**
     * A stationary renewal process has the rate 1 / mean: here once in 11 s, which makes 3,636 faults in all. The tolerance is
     * about four standard deviations.
     */
    @ParameterizedTest
    @MethodSource("networks")
    void paretoSessionsEndOncePerMean(String network) {
        for (String field : List.of("churn", "pauses")) {
            Scenario scenario = Scenario.fromYaml("{protocol: rumor, nodes: 1000, duration: 5s, %s, %s: %s}"
                    .formatted(network, field, "{every: {pareto: {scale: 1s, shape: 1.1}}, lasts: 1ms}"));
            double faults = (double) LongStream.rangeClosed(1, 8)
                    .map(seed -> scenario.resolve(seed).faults().size())
                    .sum();

            assertThat(faults).isCloseTo(8 * 1000 * 5 / 11.0, withinPercentage(10));
        }
    }

    private static RunResult run(String... fields) {
        RunResult result = Runner.run(Scenario.fromYaml("{" + String.join(", ", fields) + "}"), 1);
        assertThat(result.status()).isNotEqualTo(CheckStatus.FAILED);
        return result;
    }

    private static double value(RunResult result, String metric) {
        Number value = Objects.requireNonNull(MetricValues.of(result).get(metric), metric);
        assertThat(value).as(metric).isNotInstanceOf(LowerBound.class);
        return value.doubleValue();
    }
}
