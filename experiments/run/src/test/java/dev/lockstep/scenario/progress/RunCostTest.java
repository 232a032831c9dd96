package dev.lockstep.scenario.progress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.lockstep.scenario.Scenario;
import org.junit.jupiter.api.Test;

class RunCostTest {

    @Test
    void aClosedLoopWithThinkTimeWeighsAsMuchAsItsRate() {
        assertThat(cost("raft", "closedLoop: {outstanding: 100, thinkTime: 1s}"))
                .isCloseTo(cost("raft", "openLoop: {rate: 400}"), withinPercentage(1));
    }

    @Test
    void fewKeysSaveWorkOnlyWithoutAgreement() {
        String load = "openLoop: {rate: 5000, operations: {keys: {count: %d}}}";

        assertThat(cost("gossip", load.formatted(10))).isLessThan(cost("gossip", load.formatted(10_000)) / 10);
        assertThat(cost("raft", load.formatted(10))).isEqualTo(cost("raft", load.formatted(10_000)));
    }

    @Test
    void tinyRunsGiveNoPaceForLargeOnes() {
        WorkMeter meter = new WorkMeter();
        meter.plan(1, 100);
        meter.plan(900, 1);

        meter.begin(1).finish();
        assertThat(meter.done()).isZero();
        meter.begin(900).advance(99);
        assertThat(meter.done() / meter.total()).isEqualTo(0.1);
    }

    private static double cost(String protocol, String workload) {
        return RunCost.of(Scenario.fromYaml(
                "{protocol: " + protocol + ", nodes: 100, clients: 4, workload: {" + workload + "}}"));
    }
}
