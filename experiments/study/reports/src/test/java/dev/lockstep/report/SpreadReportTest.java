package dev.lockstep.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.experiment.Query;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.protocol.SpreadMetrics;
import dev.lockstep.results.Summary;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.threshold.Thresholds;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SpreadReportTest {
    private static final String STORE =
            "protocol: gossip, nodes: 3, duration: 40s, workload: {openLoop: {rate: 20, operations: {keys: {count: 200}, writes: {put: 1, delete: 1}}}}";

    @Test
    void aBroadcastLeadsWithDeliveryAndALatencyThresholdPointsToIt() {
        Scenario scenario = scenario(
                "protocol: broadcast, nodes: 2, duration: 12s, workload: {openLoop: {rate: 5}}, network: {topology: {mesh: {delay: 100ms, clientDelay: 0ms}}}");
        RunResult result = Runner.run(scenario, 1);
        Thresholds thresholds = Thresholds.parse(List.of("latency.p99<50ms"), MetricRegistry.of(scenario));
        thresholds.add(result, "seed 1");

        assertThat(result.value(SpreadMetrics.DELIVERY_P50).orElseThrow()).isBetween(0.1, 0.102);
        assertThat(summary(result)).contains("reliability", "p99 delivery time").doesNotContain("latency", "outage");
        assertThat(String.join("", Summary.linesOf(thresholds::print))).contains("met", "deliveryP99Seconds");
    }

    @Tag("ci")
    @Test
    void aStoreShowsLossesOnlyIfItHasAny() {
        assertThat(summary(run(STORE)))
                .contains("stale read", "traffic", "latency")
                .doesNotContain("lost writes", "resurrected", "distinct states");
        assertThat(
                        summary(
                                run(
                                        STORE
                                                + ", options: {certificates: {lifetime: 5s}}, faults: [isolate: {node: 2, at: 10s, lasts: 15s}]")))
                .contains("resurrected keys");
        assertThat(summary(run(STORE + ", faults: [crash: {nodes: 100%, at: 20s, restartAfter: 1s, disk: WIPE}]")))
                .contains("lost writes");
        assertThat(summary(run(STORE + ", faults: [stop: {nodes: 100%, at: 20s, restartAfter: 1s}]")))
                .doesNotContain("lost writes", "resurrected");
    }

    @Test
    void aStoreShowsItsDivergenceUnlessItEndsUnderLoad() {
        String split = "protocol: gossip, nodes: 3, duration: 10s, faults: [isolate: {node: 0, at: 0s}], ";
        assertThat(summary(run(split + "clients: 0, options: {seeding: {keys: 2, newer: 1}}")))
                .containsPattern("distinct states.* 2");
        for (int stop : List.of(3, 10)) {
            Scenario scenario = scenario(split + "workload: {openLoop: {rate: 20, stop: " + stop + "s}}");
            assertThat(SpreadReport.items(Runner.run(scenario, 1), MetricRegistry.of(scenario), scenario))
                    .filteredOn(item -> item.label().startsWith("distinct states"))
                    .hasSize(stop < 10 ? 1 : 0);
        }
    }

    @Test
    void lateNewsOfACrashIsCountedSeparately() {
        String swim = "protocol: swim, nodes: 30, duration: 60s, options: {suspicion: false,"
                + " lifeguard: {dynamicSuspicion: false, buddies: false}}, faults: [crash: {nodes: 20%, at: 5s, restartAfter: 3s}";
        Map<String, Number> restart = run(swim + "]").measures();
        Map<String, Number> both =
                run(swim + ", isolate: {node: 1, at: 45s, lasts: 9s}]").measures();

        assertThat(restart.get("falsePositivesFromCrashes"))
                .isNotEqualTo(0L)
                .isEqualTo(restart.get("falsePositives"))
                .isEqualTo(both.get("falsePositivesFromCrashes"))
                .isNotEqualTo(both.get("falsePositives"));
    }

    @Test
    void onlyRetransmittedLossOfADatagramProtocolHasANote() {
        assertThat(scenario("protocol: rumor, network: {loss: 0.2}").notes())
                .anyMatch(note -> note.contains("DATAGRAM"));
        for (String other :
                List.of("rumor", "swim, network: {loss: 0.2, ordering: DATAGRAM}", "broadcast, network: {loss: 0.2}")) {
            assertThat(scenario("protocol: " + other).notes()).noneMatch(note -> note.contains("DATAGRAM"));
        }
    }

    @Test
    void theTimelineOfARumorRisesToTheReachOfTheRun() {
        Scenario scenario = scenario("protocol: rumor, nodes: 200, groups: 2, clients: 0, duration: 30s");
        Query query = Query.of(scenario, 1).every(Duration.ofSeconds(1));

        assertThat(query.table(SpreadMetrics.REACHED).column(SpreadMetrics.REACHED))
                .isSorted()
                .startsWith(0.0)
                .endsWith(Runner.run(scenario, 1).value(SpreadMetrics.REACHED).orElseThrow());
        assertThatThrownBy(() -> query.byNode().table(SpreadMetrics.REACHED)).hasMessageContaining("must not be split");
    }

    private static Scenario scenario(String fields) {
        return Scenario.fromYaml("{" + fields + "}");
    }

    private static RunResult run(String fields) {
        return Runner.run(scenario(fields), 1);
    }

    private static String summary(RunResult result) {
        return String.join("\n", Summary.linesOf(out -> RunReport.printSummary(result, out)));
    }
}
