package dev.lockstep.metric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.example.primarybackup.PrimaryBackupProtocol;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MetricRegistryTest {

    private static Scenario scenario(String fields) {
        return ScenarioTree.parse("{" + fields + "}").bind();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "raft",
                "pbft",
                "pbft, options: {recovery: {period: 4s}}",
                "rumor",
                "broadcast",
                "anti-entropy",
                "swim, clients: 0"
            })
    void everyMetricThatARunReportsIsRegistered(String protocol) {
        Scenario scenario = scenario("protocol: " + protocol
                + ", nodes: 4, duration: 12s, workload: {openLoop: {rate: 5, operations: {readShare: 0}}},"
                + " faults: [crash: {node: 0, at: 3s, restartAfter: 7s}]");
        Set<String> reported = MetricValues.of(Runner.run(scenario, 1)).keySet();

        assertThat(MetricRegistry.of(scenario).withReported(reported).all())
                .filteredOn(metric -> metric.direction() == Metric.Direction.UNKNOWN)
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "pbft", "rumor", "broadcast", "gossipsub", "anti-entropy", "swim"})
    void everyMetricThatAnIdleRunLacksSaysWhenItIsAbsent(String protocol) {
        Scenario scenario = scenario("protocol: " + protocol + ", nodes: 4, clients: 0, duration: 1ms");
        Set<String> reported = MetricValues.of(Runner.run(scenario, 1)).keySet();

        assertThat(MetricRegistry.of(scenario).all())
                .filteredOn(metric -> metric.absence().isEmpty())
                .extracting(Metric::name)
                .isSubsetOf(reported);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rumor", "broadcast", "gossipsub", "anti-entropy", "swim"})
    void aGossipProtocolHasAFewHeadlineMetricsOfItsOwnAndEachHasADirection(String protocol) {
        assertThat(MetricRegistry.of(scenario("protocol: " + protocol + ", nodes: 8, clients: 2, groups: 2"))
                        .specific())
                .filteredOn(Metric::isHeadline)
                .hasSizeBetween(2, 8)
                .extracting(Metric::direction)
                .isSubsetOf(Metric.Direction.HIGHER, Metric.Direction.LOWER);
    }

    @Test
    void theExampleProtocolRegistersWhatItReports() {
        PrimaryBackupProtocol protocol = new PrimaryBackupProtocol();
        List<String> reported = new ArrayList<>();
        protocol.measures(protocol.defaultOptions(), new Cluster(3, 1))
                .forEach(measure -> measure.report(0, (name, value) -> reported.add(name)));

        assertThat(reported)
                .isNotEmpty()
                .isSubsetOf(protocol.metrics().stream().map(Metric::name).toList());
    }

    @Test
    void anAliasReadsTheSameValueAndAnAbsentValueIsNotZero() {
        Scenario scenario = scenario("protocol: raft, nodes: 3, duration: 3s, workload: {openLoop: {rate: 20}}");
        RunResult result = Runner.run(scenario, 1);
        MetricRegistry metrics = MetricRegistry.of(scenario);

        assertThat(metrics.value(result, "latency.p99"))
                .hasValue(result.window().requests().latency().p99Millis());
        assertThat(metrics.value(result, "latencyP99Millis"))
                .hasValue(result.window().requests().latency().p99Millis());
        assertThat(metrics.value(result, "wholeRun.latency.p99"))
                .hasValue(result.wholeRunLatency().p99Millis());
        assertThat(result.value(Metrics.LATENCY_P99)).isEqualTo(metrics.value(result, "latency.p99"));
        assertThat(result.value(Metrics.RECOVERY_TIME)).isEmpty();
        assertThat(metrics.value(result, "failed")).hasValue(0);
        assertThat(metrics.value(result, "recoveryMaxSeconds")).isEmpty();
        assertThatThrownBy(() -> metrics.value(result, "electons")).hasMessageContaining("did you mean elections?");
    }

    @Test
    void aBarePercentileIsOfTheLatencyUnlessAMetricHasThatName() {
        MetricRegistry common = MetricRegistry.common();

        assertThat(common.resolve(List.of("p50", "p99.9"))).containsExactly("latencyP50Millis", "latencyP999Millis");
        assertThat(common.withReported(List.of("p99")).require("p99").name()).isEqualTo("p99");
        assertThat(common.find("p99")).isEmpty();
    }

    @Test
    void aSuggestionKeepsToWhatTheNameSpellsOut() {
        MetricRegistry common = MetricRegistry.common();

        assertThat(common.unknown("latency")).contains("choose one of", "latency.mean", "latency.p99,", "latency.max");
        assertThat(common.unknown("p96")).contains("select latency.p96 with --measure");
        assertThat(common.unknown("throughput,latency.p50")).contains("did you mean throughput or latency.p50?");
        assertThat(common.unknown("client.latency.p50")).contains("did you mean latency.p50?");
        assertThat(common.unknown("raed.latency.p50")).contains("did you mean read.latency.p50?");
    }

    @Test
    void groupsAreCombinedAsRegistered() {
        String groups = "protocol: raft, nodes: 9, groups: 3, clients: 0, duration: 4s";
        Map<String, Number> healthy = Runner.run(scenario(groups), 1).measures();
        Map<String, Number> oneDead = Runner.run(
                        scenario(groups + ", faults: [crash: {node: 0, at: 1ms}, crash: {node: 1, at: 1ms}]"), 1)
                .measures();

        assertThat(healthy)
                .containsEntry("elections", 3L)
                .containsEntry("highestTerm", 1L)
                .containsKey("firstCommitSeconds");
        assertThat(oneDead).containsEntry("elections", 2L).doesNotContainKey("firstCommitSeconds");
    }

    @Test
    void aRatioNearZeroMayMoveByTheTolerance() {
        Metric ratio = MetricRegistry.common().require("latencyDegradationShare");

        assertThat(Grader.rate(ratio, 0.001, 0.004, 0.05)).isEqualTo(Grader.Rating.TOLERATED);
        assertThat(Grader.rate(ratio, 0.001, 0.1, 0.05)).isEqualTo(Grader.Rating.WORSE);
    }

    @Test
    void aNameThatIsNoTypoGetsOnlyTheNearestNames() {
        assertThat(MetricRegistry.common().unknown("throughputOfAllMyClients"))
                .contains("the nearest names are throughput", "lockstep list metrics")
                .hasSizeLessThan(250);
    }
}
