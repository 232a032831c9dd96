package dev.lockstep.protocols;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.metric.MetricValues;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Four incidents, from the worst to the harmless, as an operator ranks them. */
class IncidentRankingTest {

    private static final String ISOLATED_MEMBER = """
            preset: etcd
            rtt: 10ms
            settings: {pre-vote: true}
            options: {initialState: {term: 1, leader: 0}}
            faults: [isolate: {node: 2, at: 5s, lasts: 30s}]
            """;

    private static final String NO_WRITES = """
            protocol: raft
            options: {initialState: {term: 1, leader: 0}, reads: {mode: LOCAL_STALE}}
            checks: {linearizability: false}
            faults: [partition: {groups: [[0], [1], [2]], at: 5s, lasts: 10s}]
            """;

    private static final String ROLLING_RESTART = """
            preset: etcd
            rtt: 2ms
            faults: [rollingRestart: {at: 6s, downtime: 3s, gap: 5s}]
            """;

    private static final String FIRST_ELECTION = """
            preset: etcd
            rtt: 2ms
            settings: {heartbeat-interval: 250, election-timeout: 5000}
            """;

    /** One run at 10 op/s has 440 requests and so a sampling error of 2 points. The mean of 20 has half a point. */
    @Test
    @Tag("slow")
    @Tag("full")
    void theRankingAndTheValuesDoNotDependOnTheRequestRate() {
        List<String> incidents = List.of(ISOLATED_MEMBER, NO_WRITES, ROLLING_RESTART, FIRST_ELECTION);
        double[] expected = {0.756, 0.85, 1, 1};
        for (int i = 0; i < expected.length; i++) {
            double low = meanAvailability(incidents.get(i), 10, 20);
            double high = meanAvailability(incidents.get(i), 300, 2);
            assertThat(high).isCloseTo(expected[i], within(expected[i] == 1 ? 0.001 : 0.02));
            assertThat(low).isCloseTo(high, within(0.02));
        }
    }

    @Test
    void requestsThatTimeOutAreFailures() {
        Map<String, Number> metrics = run(ISOLATED_MEMBER, 1);
        assertThat(value(metrics, "operationsFailed")).isZero();
        assertThat(value(metrics, "failedShare")).isBetween(0.15, 0.25);
        assertThat(value(metrics, "worstClientAvailability")).isLessThan(0.35);
        assertThat(value(metrics, "longestUnservedSeconds")).isBetween(29.0, 35.0);
    }

    @Test
    void readsDoNotHideThatNoWriteSucceeds() {
        Map<String, Number> metrics = run(NO_WRITES, 1);
        assertThat(value(metrics, "readAvailability")).isEqualTo(1);
        assertThat(value(metrics, "writeAvailability")).isBetween(0.6, 0.8);
        assertThat(value(run(NO_WRITES, 1, "workload={closedLoop: {thinkTime: 100ms}}"), "availability"))
                .isBetween(0.65, 0.8);
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"3, 10", "10, 10", "50, 50"})
    void aCleanRollingRestartHasAtMostOneOutagePerRestart(int clients, int rate) {
        Map<String, Number> metrics =
                run(ROLLING_RESTART, 1, "clients=" + clients, "workload.openLoop.rate=" + rate, "duration=30s");
        assertThat(value(metrics, "outages")).isLessThanOrEqualTo(3);
    }

    @Test
    void theFirstElectionIsNoDowntime() {
        Map<String, Number> metrics = run(FIRST_ELECTION, 1, "duration=15s");
        assertThat(value(metrics, "startupSeconds")).isGreaterThan(3);
        assertThat(value(metrics, "availability")).isEqualTo(1);
        assertThat(value(metrics, "downtimeSeconds")).isZero();
    }

    private static double meanAvailability(String incident, int rate, int seeds) {
        return LongStream.rangeClosed(1, seeds)
                .mapToDouble(seed -> value(run(incident, seed, "workload.openLoop.rate=" + rate), "availability"))
                .average()
                .orElseThrow();
    }

    private static Map<String, Number> run(String incident, long seed, String... assignments) {
        String yaml = incident + "nodes: 3\nclients: 3\nworkload: {openLoop: {rate: 20}}\nduration: 45s\n";
        return MetricValues.of(
                Runner.run(ScenarioTree.parse(yaml).with(List.of(assignments)).bind(), seed));
    }

    private static double value(Map<String, Number> metrics, String name) {
        return metrics.getOrDefault(name, Double.NaN).doubleValue();
    }
}
