package dev.lockstep.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.pbft.PbftOptions;
import dev.lockstep.scenario.FastCluster;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.Verdicts;
import dev.lockstep.store.ScenarioIdentity;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** PBFT's throughput over long distances is that of its replicas. */
class PbftLimitsTest {

    private static final String ONE_CLIENT = """
        protocol: pbft
        nodes: 4
        network: {latency: 100ms}
        clients: 1
        workload: {openLoop: {rate: 3000}}
        duration: 10s
        """;

    @Tag("ci")
    @Test
    void oneClientDoesNotLimitADistantCluster() {
        // the load starts at 1 s, and waits for TCP's slow start until 4 s
        assertThat(meanRate(run(ONE_CLIENT), 4)).isGreaterThan(2_900);
        assertThat(availability(run(ONE_CLIENT, "network.congestionControl=NONE")))
                .isEqualTo(1);
    }

    /** Most requests take longer than this timeout, so many a reply arrives just after its request was sent again. */
    @Tag("ci")
    @Test
    void aShortRetryTimeoutDoesNotThrottleADistantCluster() {
        RunResult result = run(
                ONE_CLIENT,
                "clients=5",
                "network.latency=150ms",
                "options={batching: {maxRequests: 1024}, clients: {retryTimeout: 1s}}",
                "workload.openLoop.rate=9000",
                "duration=16s");

        assertThat(meanRate(result, 11)).isGreaterThan(6_000);
    }

    @Tag("ci")
    @Test
    void theLanesGrowToFillALargerWindow() {
        RunResult result = run(
                FastCluster.MACHINES + ONE_CLIENT, // default machines serve fewer than the initial lanes allow
                "options.batching.concurrentBatches=128",
                "options.log.watermarkDistance=1024",
                "workload.openLoop.rate=20000",
                "duration=7s");
        // the 8,192 initial lanes allow at most 16,384 operations per second, at five hops of 100 ms
        assertThat(result.succeededPerSecond().get(6)).isGreaterThan(18_000);
    }

    @Test
    void aUsersOwnLanesDoNotGrow() {
        RunResult result = run(
                ONE_CLIENT,
                "options.clients.lanes=100",
                "options.batching.concurrentBatches=128", // so that no request waits for a batch
                "workload.openLoop.rate=300");

        // at five hops of 100 ms, they allow 200 of the 300 operations per second
        assertThat(result.succeededPerSecond().get(8)).isBetween(180L, 220L);
    }

    @Test
    void theFormerDefaultIsTheSameScenarioAcrossVersionsButAnotherValueIsNot() {
        assertThat(identity("lanes: 1000")).isEqualTo(identity("")).isNotEqualTo(identity("lanes: 999"));
    }

    private static JsonNode identity(String clientOptions) {
        return ScenarioIdentity.acrossVersions(
                ScenarioTree.parse("{protocol: pbft, options: {clients: {" + clientOptions + "}}}")
                        .toJson());
    }

    @Test
    void automaticLanesAreWrittenAsZeroAndReadBack() {
        Scenario automatic =
                Scenario.builder("pbft").options(PbftOptions.DEFAULTS).build();

        assertThat(automatic.toYaml()).contains("lanes: 0");
        assertThat(Scenario.fromYaml(automatic.toYaml()).options()).isEqualTo(PbftOptions.DEFAULTS);
    }

    private static double meanRate(RunResult result, int fromSecond) {
        return result.succeededPerSecond().stream()
                .skip(fromSecond)
                .mapToLong(Long::longValue)
                .average()
                .orElseThrow();
    }

    private static double availability(RunResult result) {
        return result.measures().getOrDefault("availability", 0).doubleValue();
    }

    private static RunResult run(String yaml, String... assignments) {
        RunResult result =
                Runner.run(ScenarioTree.parse(yaml).with(List.of(assignments)).bind(), 1);
        Verdicts.assertPassed(result);
        return result;
    }
}
