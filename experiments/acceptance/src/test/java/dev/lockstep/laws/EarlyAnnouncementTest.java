package dev.lockstep.laws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.lockstep.metric.Metrics;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Raft's throughput has no step where its leader begins to announce commits before it applies them. */
@Tag("ci")
class EarlyAnnouncementTest {

    private static final String LOAD = "protocol: raft, duration: 7s, workload: {closedLoop: {start: 3s}}";

    /** At a ratio of 1, applying an entry costs as much as announcing it. */
    @ParameterizedTest
    @CsvSource({"9, 4, 5", "5, 1, 50", "5, 4, 50"})
    void aNanosecondMoreOfApplyingChangesThroughputByLessThanOnePercent(int nodes, int clients, int messageMicros) {
        String cluster = "nodes: %d, clients: %d, costs: {sendMessage: %3$dus, receiveMessage: %3$dus, apply: "
                .formatted(nodes, clients, messageMicros);
        long announceNanos = 2_000L * messageMicros * (nodes - 1);

        for (double ratio : new double[] {0.5, 1, 1.5, 10}) {
            long applyNanos = Math.round(ratio * announceNanos);
            assertThat(throughput(cluster + (applyNanos + 1) + "ns}"))
                    .as("at a ratio of %s", ratio)
                    .isCloseTo(throughput(cluster + applyNanos + "ns}"), withinPercentage(1));
        }
    }

    private static double throughput(String fields) {
        return run(fields).value(Metrics.THROUGHPUT).orElseThrow();
    }

    private static RunResult run(String fields) {
        return Runner.run(Scenario.fromYaml("{" + LOAD + ", " + fields + "}"), 1);
    }
}
