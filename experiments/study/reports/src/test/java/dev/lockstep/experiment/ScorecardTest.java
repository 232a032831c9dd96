package dev.lockstep.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.lockstep.metric.Metrics;
import dev.lockstep.pbft.PbftOptions;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.workload.Workloads;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Cells of the scorecard against closed forms, at one tolerated fault: 3 Raft servers, 4 PBFT replicas and 2 gossip nodes. */
@Tag("slow")
@Tag("full")
class ScorecardTest {

    private static final double HOP_MILLIS = 0.25;
    private static final Scorecard.Result RESULT = Scorecard.of("raft", "pbft", "gossip")
            .in(Scenario.builder("raft")
                    .clients(4)
                    .latency(Duration.ofNanos(250_000))
                    .workload(Workloads.openLoop(100).withOperations(Workloads.uniformKeys(100)))
                    .build())
            .options("pbft", ScenarioTree.options(PbftOptions.DEFAULTS, List.of("options.clients.lanes=16")))
            .tolerating(1)
            .sizes(4)
            .seeds(1, 2)
            .run();

    @Test
    void allChecksPassAndEachProtocolHasItsSmallestCluster() {
        assertThat(RESULT.assertPassed().toString())
                .containsOnlyOnce("[1] at 100 op/s; all time out after 1s")
                .containsPattern("rejects forged values +no +yes +no")
                .containsPattern("raft +3 +1 +0\\s+pbft +4 +1 +1\\s+gossip +2 +1 +0");
    }

    @Test
    void theTableHasTheNumbersAndFootnotesOfTheSummary() {
        DataTable means = RESULT.table().means();

        assertThat(means.labels("protocol")).containsExactly("raft", "pbft", "gossip");
        assertThat(means.column(Metrics.MESSAGES_PER_OPERATION)[1]).isEqualTo(mean("pbft", "messagesPerOperation"));
        assertThat(means.toString()).contains("peakOperationsPerSecond", "all time out after 1s");
        assertThatThrownBy(() -> RESULT.table(Metric.number("lostWrite", ""))).hasMessageContaining("lostWrites");
    }

    @Test
    void aCriterionOfTheFirstSeedKeepsItsValue() {
        Metric atSize = Metric.number("nodes4.peakOperationsPerSecond", "");

        assertThat(RESULT.table(atSize).means().column(atSize)[0]).isEqualTo(mean("raft", atSize.name()));
        assertThat(RESULT.table().means().toString()).containsPattern("raft, peak throughput, 4 nodes \\(op/s\\): \\d");
    }

    @Test
    void pbftSendsTheMessagesOfItsThreePhases() {
        int n = 4;
        int request = n;
        assertThat(mean("pbft", "messagesPerOperation"))
                .isCloseTo(request + (n - 1) + (n - 1) * (n - 1) + n * (n - 1) + n, withinPercentage(3));
    }

    @Test
    void eachRaftServerSyncsOncePerWriteAndNeverForARead() {
        assertThat(mean("raft", "fsyncsPerOperation")).isCloseTo(3 * 0.5, withinPercentage(10));
    }

    @Test
    void gossipTakesOneRoundTripAndSaturatesEveryCpu() {
        // receive, apply and send, plus 3 ns for each of about 130 bytes
        double serviceMicros = 5 + 40 + 5 + 0.39;
        assertThat(mean("gossip", "latencyP50Millis"))
                .isCloseTo(2 * HOP_MILLIS + serviceMicros / 1e3, withinPercentage(1));
        assertThat(mean("gossip", "peakOperationsPerSecond")).isCloseTo(2 * 1e6 / serviceMicros, withinPercentage(2));
    }

    @Test
    void pbftRecoversAfterTheViewChangeTimeout() {
        assertThat(mean("pbft", "leaderCrash.recoverySeconds")).isCloseTo(1, within(0.1));
        assertThat(mean("pbft", "leaderCrashAtHalfPeak.recoverySeconds")).isCloseTo(2 * 1, within(0.75));
    }

    @Test
    void onlyGossipServesWithoutAMajorityAndOnlyItReadsStaleData() {
        for (String consistent : List.of("raft", "pbft")) {
            assertThat(mean(consistent, "majorityPartition.servedShare")).isZero();
            assertThat(mean(consistent, "staleReadShare")).isZero();
            assertThat(mean(consistent, "lostWrites")).isZero();
            assertThat(mean(consistent, "convergenceSeconds")).isZero();
        }
        assertThat(mean("gossip", "majorityPartition.servedShare")).isOne();
        assertThat(mean("gossip", "staleReadShare")).isPositive();
        assertThat(mean("gossip", "leaderCrash.lostWrites")).isPositive();
        assertThat(mean("gossip", "majorityPartition.lostWrites")).isZero();
        assertThat(mean("gossip", "convergenceSeconds")).isPositive();
    }

    @Test
    void onlyPbftClientsRejectForgedValues() {
        assertThat(mean("pbft", "byzantineLeader.forgedReadShare")).isZero();
        assertThat(mean("raft", "byzantineLeader.forgedReadShare")).isGreaterThan(0.99);
        assertThat(mean("gossip", "byzantineLeader.forgedReadShare")).isGreaterThan(0.4);
    }

    @Test
    void anAbsentCellThrowsWithItsReason() {
        assertThatThrownBy(() -> RESULT.estimate("gossip", "minorityPartition.servedShare"))
                .isInstanceOf(NoSuchElementException.class)
                .hasMessageContaining("needs 3 nodes");
        assertThatThrownBy(() -> RESULT.estimate("raft", "latency")).hasMessageContaining("latencyP50Millis");
    }

    private static double mean(String protocol, String row) {
        return RESULT.estimate(protocol, row).mean();
    }
}
