package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.metric.Metrics;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConvergenceAfterHealTest {
    private static final String GOSSIP = "protocol: gossip, nodes: 5, options: {period: 200ms}";
    private static final String LOAD = ", clients: 2, workload: {openLoop: {rate: 50}}";
    private static final String ISOLATION = "{isolate: {node: 1, at: 3s, lasts: 2s}}";

    private static RunResult run(String fields, String faults) {
        return Runner.run(Scenario.fromYaml("{duration: 10s, " + fields + ", faults: [" + faults + "]}"), 1);
    }

    private static OptionalDouble seconds(String fields, String faults) {
        return Metrics.value(run(fields, faults), Metrics.CONVERGENCE_AFTER_HEAL);
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"protocol: raft", "protocol: pbft", GOSSIP, "protocol: gossip, nodes: 6, groups: 2"})
    void aReplicaThatMissedWritesGetsThemWhileTheLoadContinues(String cluster) {
        assertThat(seconds(cluster + LOAD, ISOLATION).orElseThrow()).isStrictlyBetween(0.0, 4.0);
        assertThat(seconds(cluster + LOAD, "{crash: {node: 1, at: 3s, lasts: 2s}}")
                        .orElseThrow())
                .isStrictlyBetween(0.0, 4.0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"protocol: raft, nodes: 5", GOSSIP})
    void aReplicaThatIsDownIsNotAwaitedButAnIsolatedOneIs(String cluster) {
        RunResult isolated = run(cluster + LOAD, ISOLATION + ", {isolate: {node: 2, at: 4s}}");

        assertThat(Metrics.lowerBound(isolated, Metrics.CONVERGENCE_AFTER_HEAL)).hasValue(5);
        assertThat(seconds(cluster + LOAD, ISOLATION + ", {crash: {node: 2, at: 4s}}")
                        .orElseThrow())
                .isLessThan(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"protocol: raft", GOSSIP})
    void itIsAbsentUnlessAFaultEnds(String cluster) {
        assertThat(seconds(cluster + LOAD, "{crash: {node: 1, at: 3s}}")).isEmpty();
    }

    @Test
    void withoutLoadGossipHasConvergedWhenTheMapsAreEqual() {
        RunResult result = run(
                "protocol: gossip, nodes: 8, clients: 0, options: {period: 200ms, seeding: {keys: 20, newer: 5}}",
                "{isolate: {node: 0, at: 0s, lasts: 2s}}");

        assertThat(2 + Metrics.value(result, Metrics.CONVERGENCE_AFTER_HEAL).orElseThrow())
                .isCloseTo(result.measures().get("lastDifferentSeconds").doubleValue(), within(1e-6));
    }

    @ParameterizedTest
    @ValueSource(strings = {"isolate", "crash"})
    void afterALoadWithDeletionsGossipHasConvergedWhenTheMapsAreEqual(String fault) {
        RunResult result = run(
                GOSSIP + ", workload: {openLoop: {rate: 100, stop: 4900ms,"
                        + " operations: {keys: {count: 20}, writes: {put: 1, delete: 1}}}}",
                "{" + fault + ": {node: 1, at: 3s, lasts: 2s}}");

        assertThat(result.measures().get("deletes").longValue()).isPositive();
        assertThat(5 + Metrics.value(result, Metrics.CONVERGENCE_AFTER_HEAL).orElseThrow())
                .isCloseTo(result.measures().get("lastDifferentSeconds").doubleValue(), within(1e-6));
    }

    @Test
    void writesThatACrashDestroysAfterTheHealAreNotAwaited() {
        assertThat(seconds(
                                GOSSIP + ", clients: 5, workload: {openLoop: {rate: 50}}",
                                ISOLATION + ", {crash: {node: 1, at: 5001ms}}")
                        .orElseThrow())
                .isLessThan(2);
    }
}
