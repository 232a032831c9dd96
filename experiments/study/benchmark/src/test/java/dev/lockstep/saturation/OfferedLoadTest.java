package dev.lockstep.saturation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class OfferedLoadTest {

    private static boolean isOverloaded(String fields, long seed) {
        Scenario scenario = ScenarioTree.parse(
                        "{protocol: queue, nodes: 1, options: {serviceTime: 5ms}, " + fields + "}")
                .bind();
        return OfferedLoad.exceedsThroughput(scenario, Runner.run(scenario, seed));
    }

    @Test
    void neitherADrainNorAShortRunHidesOverload() {
        assertThat(isOverloaded("duration: 20s, workload: {openLoop: {rate: 230, stop: 10s}}", 1))
                .isTrue();
        assertThat(isOverloaded("duration: 2s, workload: {openLoop: {rate: 400}}", 1))
                .isTrue();
        assertThat(isOverloaded("duration: 2s, workload: {openLoop: {rate: 4000}}", 1))
                .isTrue();
    }

    @Test
    void requestsInFlightAreNoOverload() {
        for (int seed = 1; seed <= 10; seed++) {
            for (int rate : List.of(2, 20, 100)) {
                assertThat(isOverloaded(
                                "duration: 4s, network: {topology: {mesh: {delay: 200ms}}}, workload: {openLoop: {rate: "
                                        + rate + "}}",
                                seed))
                        .isFalse();
            }
        }
    }

    @Test
    void aPipelineThatFillsInTheWindowIsNoOverloadAndHidesNone() {
        String fields =
                "duration: 8s, window: {from: 0s}, network: {topology: {mesh: {delay: 1s}}, congestionControl: NONE}, workload: {openLoop: {start: 0s, rate: ";
        for (int seed = 1; seed <= 5; seed++) {
            assertThat(isOverloaded(fields + "150}}", seed)).isFalse();
            assertThat(isOverloaded(fields + "270}}", seed)).isTrue();
        }
    }

    @Test
    void aPipelineThatFillsAfterTheLoadHasWaitedIsNoOverloadAndHidesNone() {
        String fields =
                "duration: 10s, network: {topology: {mesh: {delay: 1s}}, congestionControl: NONE}, workload: {openLoop: {rate: ";
        for (int seed = 1; seed <= 5; seed++) {
            assertThat(isOverloaded(fields + "150}}", seed)).isFalse();
            assertThat(isOverloaded(fields + "270}}", seed)).isTrue();
        }
    }

    /** The window opens after the lowest latency and within the highest. With some seeds, the backlog grows mostly in the first half. */
    @Tag("ci")
    @Test
    void theLatencyOfOverloadIsNoFillingPipeline() {
        String fields = "duration: 8s, window: {from: 100ms}, workload: {openLoop: {start: 0s, rate: 218}}";
        for (int seed = 1; seed <= 20; seed++) {
            assertThat(isOverloaded(fields, seed)).as("seed %s", seed).isTrue();
        }
    }

    @Tag("ci")
    @Test
    void largeBatchesInAShortWindowHideNoOverload() {
        for (int rate = 18_000; rate <= 21_000; rate += 1_000) {
            Scenario scenario = Scenario.fromYaml("""
                    preset: etcd-3.4
                    nodes: 3
                    clients: 6
                    costs: {receiveMessage: 35us, sendMessage: 35us, apply: 80us, handle: {ClientRequest: 70us}}
                    options: {initialState: {term: 1, leader: 0}}
                    workload: {openLoop: {rate: %s, start: 0s}}
                    duration: 300ms
                    """.formatted(rate));
            RunResult result = Runner.run(scenario, 1);

            assertThat(result.wholeRunOperationsPerSecond()).isLessThan(0.9 * rate);
            assertThat(OfferedLoad.exceedsThroughput(scenario, result)).isTrue();
        }
    }
}
