package dev.lockstep.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.control.Controller;
import dev.lockstep.control.ControllerConfig;
import dev.lockstep.control.Decision;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.Capsule;
import dev.lockstep.workload.Workloads;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DecisionShrinkingTest {

    @Tag("ci")
    @Test
    void theDecisionsThatAFailureDoesNotNeedAreRemoved() {
        Controller countsDown = (window, controls) -> controls.setOption(
                "replication.maxBatchEntries", String.valueOf(5 - window.end().toMillis() / 100));
        Scenario scenario = Scenario.builder("raft")
                .nodes(1)
                .clients(1)
                .workload(Workloads.openLoop(20))
                .controller(ControllerConfig.custom(Duration.ofMillis(100), countsDown))
                .duration(Duration.ofSeconds(2))
                .build();
        Run run = Runner.prepare(scenario, 1);
        Capsule failure = Capsule.of(run, run.execute(ProgressListener.NONE));

        Capsule shrunk = new Shrinker(new ShrinkLimits(100, Long.MAX_VALUE, 1))
                .shrink(failure.resolvedScenario(), 1, failure.violation(), ShrinkListener.NONE)
                .capsule();

        assertThat(failure.replay(ProgressListener.NONE).result().decisions()).hasSize(5);
        assertThat(shrunk.replay(ProgressListener.NONE).result().decisions())
                .extracting(Decision::changes)
                .containsExactly("failed");
    }
}
