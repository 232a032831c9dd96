package dev.lockstep.laws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.lockstep.metric.Metrics;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.stranger.ProtocolCopies;
import dev.lockstep.stranger.ProtocolCopies.Copy;
import dev.lockstep.stranger.ProtocolCopies.Edit;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Raft's replicas apply at the same time, so a state machine that takes 1 ms per operation serves almost 1,000 per second. */
class TextbookApplyingTest {

    private static final double CAPACITY = 1_000;
    private static final String SLOW = "protocol: raft, costs: {apply: 1ms}";
    private static final String WRITES = "operations: {readShare: 0}";
    private static final String SATURATING = "workload: {closedLoop: {outstanding: 20, " + WRITES + "}}";

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"3, 0, BACKGROUND", "5, 0.01, BACKGROUND", "5, 0, BLOCKING", "9, 0, BACKGROUND"})
    void aSaturatedClusterServesWhatOneReplicaCanApply(int nodes, double loss, String persistence) {
        RunResult result = run("%s, %s, duration: 5s, nodes: %d, network: {loss: %s}, options: {persistence: %s}"
                .formatted(SLOW, SATURATING, nodes, loss, persistence));

        // a window can contain the responses to one more batch than was applied in it
        assertThat(result.value(Metrics.THROUGHPUT).orElseThrow()).isBetween(0.9 * CAPACITY, 1.02 * CAPACITY);
    }

    /**
     * Only applying may limit this load, so it starts after the election, and its clients neither retry early nor limit their
     * requests. The operations in flight at the end do not count, so a run lasts for many times their latency.
     */
    @Tag("full")
    @ParameterizedTest
    @CsvSource({
        "250us, 0, 25",
        "250us, 0.01, 25",
        "10ms, 0, 25",
        "10ms, 0.01, 25",
        "50ms, 0, 35",
        "50ms, 0.01, 35",
        "300ms, 0, 120",
        "300ms, 0.01, 120"
    })
    void aLoadBelowThatIsServedAtAnyDistance(String oneWay, double loss, int stopSeconds) {
        double rate = 0.85 * CAPACITY;

        assertThat(throughput(
                        SLOW + ", flowControl: false, options: {retryTimeout: 10s}", oneWay, loss, rate, stopSeconds))
                .isBetween(0.9 * rate, CAPACITY);
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({
        "250us, 0.01, 850, 25",
        "10ms, 0.01, 850, 25",
        "50ms, 0.01, 850, 35",
        "125ms, 0, 850, 60",
        "300ms, 0, 600, 60",
        "300ms, 0.01, 450, 60"
    })
    void defaultClientsAreServedBelowTheLimitOfTheirFlowControl(
            String oneWay, double loss, double rate, int stopSeconds) {
        assertThat(throughput(SLOW, oneWay, loss, rate, stopSeconds)).isBetween(0.9 * rate, 1.05 * rate);
    }

    /**
     * A write takes two round trips, which exceeds a retry timeout of 1 s, so flow control allows it three. A busy leader
     * receives nothing while it applies, so the writes form bursts, about one in each of the two round trips. A burst may take the
     * third to apply. By Little's law, that serves two thirds of the capacity: 2 * 600 writes per 1.8 s in the first case.
     */
    @Tag("full")
    @ParameterizedTest
    @CsvSource({"300ms, 1000", "400ms, 1000", "300ms, 500"})
    void flowControlLimitsDistantClientsToTwoThirds(String oneWay, int applyMicros) {
        double capacity = 1e6 / applyMicros;
        String fields = "protocol: raft, options: {retryTimeout: 1s}, costs: {apply: " + applyMicros + "us}";

        assertThat(throughput(fields, oneWay, 0, 0.85 * capacity, 120))
                .isCloseTo(capacity * 2 / 3, withinPercentage(10));
    }

    /** A request, its response, and a message to and from each of four followers. Some writes share a batch. */
    @ParameterizedTest
    @ValueSource(strings = {"1us", "40us", "400us"})
    void aLightLoadIsNotAnnouncedWhateverApplyingCosts(String apply) {
        RunResult result =
                run("protocol: raft, costs: {apply: " + apply + "}, workload: {rate: 200, readShare: 0}, duration: 5s");

        assertThat(result.value(Metrics.MESSAGES_PER_OPERATION).orElseThrow()).isBetween(9.0, 10.1);
    }

    /** With a single threshold, all batches of a closed loop would begin to be announced at once. */
    @Tag("slow")
    @Test
    void theThroughputGrowsWithTheRequestsInFlightWithoutAStep() {
        Copy stepping = ProtocolCopies.variant(
                "raft",
                "stepping-raft",
                new Edit(
                        "Replication.java",
                        "THRESHOLDS / 2 + Math.floorMod(Mix.mix64(index), THRESHOLDS)",
                        "THRESHOLDS"));

        assertThat(largestStep("raft")).isLessThan(0.1);
        assertThat(stepping.call(() -> largestStep("stepping-raft"))).isGreaterThan(0.1);
    }

    /** Returns the largest change from one more request in flight, as a fraction of the capacity. */
    private static double largestStep(String protocol) {
        double[] served = IntStream.rangeClosed(4, 40)
                .mapToObj(outstanding -> run(
                        "protocol: %s, costs: {apply: 1ms}, clients: 1, duration: 6s, workload: {closedLoop: {outstanding: %d, %s}}"
                                .formatted(protocol, outstanding, WRITES)))
                .mapToDouble(result -> result.value(Metrics.THROUGHPUT).orElseThrow())
                .toArray();
        return IntStream.range(1, served.length)
                .mapToDouble(i -> Math.abs(served[i] - served[i - 1]) / CAPACITY)
                .max()
                .orElseThrow();
    }

    @Tag("slow")
    @Test
    void anApplyThreadNeedsNoEarlyAnnouncement() {
        Copy applyingFirst = ProtocolCopies.variant(
                "raft", "applying-raft", new Edit("Replication.java", " || isWorthAnnouncing(leader, index)", ""));
        ScenarioTree scenario = ScenarioTree.parse("{" + SLOW + ", " + SATURATING
                + ", options: {replication: {workerThreads: true}}, duration: 3s, nodes: 3}");

        assertThat(applyingFirst.call(() -> Runner.run(
                                scenario.with(List.of("protocol=applying-raft")).bind(), 1)
                        .messages()))
                .isEqualTo(Runner.run(scenario.bind(), 1).messages());
    }

    /** The links have no congestion window. It would spread the bursts, and limit a long lossy link to less than the replicas can apply. */
    private static double throughput(String fields, String oneWay, double loss, double rate, int stopSeconds) {
        RunResult result = run(fields
                + ", nodes: 3, duration: %ds, network: {loss: %s, congestionControl: NONE, topology: {mesh: {delay: %s}}},"
                        .formatted(stopSeconds + 15, loss, oneWay)
                + " workload: {openLoop: {start: 15s, stop: %ds, rate: %s, %s}}".formatted(stopSeconds, rate, WRITES));
        return result.value(Metrics.THROUGHPUT).orElseThrow();
    }

    private static RunResult run(String fields) {
        RunResult result = Runner.run(Scenario.fromYaml("{" + fields + "}"), 1);
        assertThat(result.status()).isEqualTo(CheckStatus.PASSED);
        return result;
    }
}
