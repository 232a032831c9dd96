package dev.lockstep.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import org.junit.jupiter.api.Test;

class LoadStepsTest {

    private static RunResult run(String workload, String duration) {
        return Runner.run(
                ScenarioTree.parse("{protocol: echo, nodes: 3, clients: 10, duration: " + duration + ", workload: "
                                + workload + "}")
                        .bind(),
                1);
    }

    @Test
    void eachStepTellsWhatWasAskedForAndDone() {
        RunResult result = run(
                "{openLoop: {arrivals: CONSTANT, rate: {stairs: {from: 100, step: 200, steps: 2, every: 2s}}, start: 1s,"
                        + " stop: 6s}}",
                "8s");
        List<LoadStep> steps = result.loadSteps();
        assertThat(steps).extracting(LoadStep::fromSeconds).containsExactly(1.0, 3.0, 5.0);
        assertThat(steps.get(2).untilSeconds()).as("cut off by the stop").isEqualTo(6);
        assertThat(steps.get(0).askedPerSecond()).isCloseTo(100, within(1.0));
        assertThat(steps.get(1).askedPerSecond()).isCloseTo(300, within(1.0));
        assertThat(steps.get(2).askedPerSecond()).isCloseTo(500, within(1.0));
        assertThat(steps).allSatisfy(step -> {
            assertThat(step.donePerSecond()).isEqualTo(step.askedPerSecond());
            assertThat(step.notDone()).isZero();
            assertThat(step.latency().p99Millis()).isPositive();
        });
        assertThat(run("{openLoop: {rate: 100}}", "3s").loadSteps()).isEmpty();
    }

    @Test
    void clientsJoinOneAfterTheOther() {
        List<Long> perSecond = run("{closedLoop: {start: 0s, thinkTime: 10ms, joinOver: 10s}}", "12s")
                .succeededPerSecond();
        // a client each second, of which each gives the same
        assertThat((double) perSecond.get(4) / perSecond.get(0)).isCloseTo(5, within(0.1));
        assertThat((double) perSecond.get(11) / perSecond.get(0)).isCloseTo(10, within(0.2));
    }
}
