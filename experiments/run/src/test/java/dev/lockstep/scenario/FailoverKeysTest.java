package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The requests that a failover loses say nothing about their keys, but the later ones do. */
@Tag("ci")
class FailoverKeysTest {

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void correctGossipPassesUnderChurn(long seed) {
        Verdicts.assertPassed(Runner.run(Scenario.fromYaml("""
                protocol: gossip
                nodes: 20
                workload: {openLoop: {rate: 20}}
                churn: {every: {exponential: {mean: 60s}}, lasts: 5s, until: 50s}
                """), seed));
    }

    /** A replica stays down, so the fraction of requests that succeed decides nothing. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{crash: {node: 0, at: 5s}}",
                "{crash: {node: 0, at: 5s}}, {pause: {node: 0, at: 6s, lasts: 1ms, every: 2s, times: 12}}"
            })
    void keysThatFailAfterTheFailoverFailTheRun(String faults) {
        RunResult result = Runner.run(Scenario.fromYaml("""
                protocol: neglectful-raft
                nodes: 3
                duration: 30s
                options: {victims: HALF_OF_THE_KEYS, rejects: true, groups: 10, from: 5s}
                workload: {openLoop: {rate: 50, operations: {keys: {count: 1000000}}}}
                faults: [%s]
                """.formatted(faults)), 1);

        assertThat(result.violations()).extracting(Violation::invariant).containsExactly("progress");
    }
}
