package dev.lockstep.catalog;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.control.ControllerConfig;
import dev.lockstep.scenario.NodeOverride;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
@Tag("full")
class OnlineTuningTest {

    private static final String TUNING = "controllers=[{tuning: {}}]";

    private static Scenario with(Scenario scenario, String... assignments) {
        return ScenarioTree.of(scenario).with(List.of(assignments)).bind();
    }

    private static RunResult run(Scenario scenario, long seed) {
        RunResult result = Runner.run(scenario, seed);
        assertPassed(result);
        return result;
    }

    /** Returns the throughput of the last 30 s of a run with the tuning controller, trials included. */
    private static double finalThroughput(Scenario scenario, int seconds) {
        long[] succeeded = new long[1];
        ControllerConfig counter = ControllerConfig.custom(Duration.ofSeconds(1), (window, controls) -> {
            succeeded[0] += window.end().toSeconds() >= seconds - 30 ? window.succeeded() : 0;
        });
        run(
                with(scenario, TUNING, "duration=" + seconds + "s").toBuilder()
                        .controller(counter)
                        .build(),
                1);
        return succeeded[0] / 30.0;
    }

    // The references are the results of "lockstep tune NAME --maximize throughput".
    @Test
    void untunedRaftReachesNineTenthsOfTheThroughputThatTuneFinds() {
        assertThat(finalThroughput(new RaftUntuned().scenario(), 130)).isGreaterThan(0.9 * 1_944);
    }

    // tune misses the best known setting here: 64 concurrent batches serve 311 op/s.
    @Test
    void untunedPbftReachesNineTenthsOfTheThroughputThatTuneFinds() {
        assertThat(finalThroughput(new PbftUntuned().scenario(), 180)).isGreaterThan(0.9 * 293);
    }

    @Test
    void raftLeavesValuesThatOnlyTwoChangesTogetherImprove() {
        Scenario scenario = Scenario.fromYaml("""
                protocol: raft
                nodes: 5
                clients: 6
                network: {topology: {mesh: {delay: 9ms, clientDelay: 1ms}}}
                disk: {fsync: 3ms}
                costs: {receiveMessage: 60us, sendMessage: 40us}
                options: {replication: {maxBatchEntries: 2, pipelineEntries: 2, batchDelay: 15ms}}
                workload: {closedLoop: {outstanding: 6, operations: {readShare: 0}}}
                checks: {linearizability: false}
                """);

        assertThat(finalThroughput(scenario, 210)).isGreaterThan(0.9 * 1_260);
    }

    @Test
    void theControllerCostsATunedClusterLessThanThreePercent() {
        Scenario tuned = with(
                new RaftUntuned().scenario(),
                "options.replication.maxBatchEntries=256",
                "options.replication.pipelineEntries=256",
                "duration=130s");

        assertThat(run(with(tuned, TUNING), 1).wholeRunOperationsPerSecond()).isGreaterThan(0.97 * 1_944);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            raft | {}                         | replication.maxBatchEntries | replication.pipelineEntries
            raft | {persistence: SERIAL}      | replication.maxBatchEntries | replication.pipelineEntries
            pbft | {}                         | batching.maxRequests        | batching.concurrentBatches
            """)
    void randomChangesUnderFaultsBreakNoCheck(String protocol, String options, String batch, String window) {
        Scenario scenario = Scenario.fromYaml("""
                protocol: %s
                options: %s
                nodes: 4
                clients: 2
                duration: 20s
                network: {loss: 0.01}
                workload: {openLoop: {rate: 100, arrivals: POISSON, stop: 10s}}
                faults:
                  - crash: {node: leader, at: 3s, restartAfter: 1s}
                  - isolate: {node: 1, at: 5s, lasts: 2s}
                  - pause: {node: 2, at: 8s, lasts: 500ms}
                """.formatted(protocol, options));
        for (int seed = 1; seed <= 10; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<NodeOverride> changes = new ArrayList<>();
            for (int i = 0; i < 150; i++) {
                String change = protocol.equals("raft") && i % 3 == 0
                        ? "replication.batchDelay=" + random.nextInt(3) * random.nextInt(50) + "ms"
                        : (random.nextBoolean() ? batch : window) + "=" + (1 << random.nextInt(6));
                changes.add(NodeOverride.of(List.of(random.nextInt(4)), "options." + change)
                        .liveFrom(Duration.ofMillis(random.nextInt(10_000))));
            }

            RunResult result = run(scenario.toBuilder().overrides(changes).build(), seed);

            assertThat(result.operations().pending()).as("seed %d", seed).isZero();
        }
    }
}
