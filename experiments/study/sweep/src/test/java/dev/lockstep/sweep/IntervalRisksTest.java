package dev.lockstep.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IntervalRisksTest {
    /** A read takes 10 ms, and a write about 25. */
    private static final String LEASE_READS = """
            protocol: raft
            network: {latency: 5ms}
            disk: {fsync: 5ms}
            options: {reads: {mode: LEASE}, initialState: {term: 1, leader: 0}}
            workload: {rate: 40, readShare: 0.5}
            duration: 6s
            """;

    private static Map<String, Measured> metricsOf(String yaml) {
        Scenario scenario = Scenario.fromYaml(yaml);
        return Measured.allOf(scenario, Runner.run(scenario, 1));
    }

    private static double cliff(Map<String, Measured> metrics, String name) {
        return Objects.requireNonNull(metrics.get(name)).cliff();
    }

    @Test
    void theGapBetweenReadsAndWritesIsACliffOnlyForAllRequests() {
        Map<String, Measured> metrics = metricsOf(LEASE_READS);

        assertThat(cliff(metrics, "latencyP50Millis")).isCloseTo(15, within(3.0));
        assertThat(cliff(metrics, "readLatencyP50Millis")).isZero();
        assertThat(cliff(metrics, "writeLatencyP50Millis")).isZero();
    }

    @Test
    void aFewSlowWritesAreACliffOnlyForWrites() {
        Map<String, Measured> metrics =
                metricsOf(LEASE_READS + "faults: [{slow: {node: [1, 2, 3, 4], at: 3s, lasts: 300ms, diskFactor: 20}}]");

        assertThat(cliff(metrics, "writeLatencyP95Millis")).isGreaterThan(25);
        assertThat(cliff(metrics, "readLatencyP95Millis")).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "[2, 1, 1] | [] | false",
                "[2, 2, 1] | [] | true",
                "[] | [] | true",
                "[2, 1, 1] | [{crash: {node: 0, at: 6s}}] | true"
            })
    void latencyDependsOnChanceUnlessPrioritiesKeepTheLeaderInOneRegion(
            String priorities, String faults, boolean isMarked) {
        Map<String, Measured> metrics = metricsOf("""
                protocol: raft
                nodes: 3
                network: {topology: {regions: {names: [us-east-1, us-east-2, us-west-2]}}}
                options: {leaderPriorities: %s}
                workload: {openLoop: {rate: 10, start: 5s}}
                faults: %s
                duration: 12s
                """.formatted(priorities, faults));

        assertThat(Objects.requireNonNull(metrics.get("latencyP50Millis")).dependsOnLeader())
                .isEqualTo(isMarked);
    }
}
