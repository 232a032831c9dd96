package dev.lockstep.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.store.Capsule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Failures that a trigger causes are reduced like any other. */
class TriggerShrinkingTest {

    @Tag("ci")
    @Test
    void aTriggerIsReducedToThePlainFaultThatMatters() {
        Scenario scenario = Scenario.fromYaml("""
                protocol: raft
                nodes: 1
                clients: 1
                workload: {openLoop: {rate: 20}}
                duration: 3s
                faults:
                  - trigger: {when: TIMEOUT, at: 500ms, lasts: 1s, inject: [pause: {node: self, lasts: 1ms}]}
                  - trigger:
                      when: SEND
                      type: Answer
                      lasts: 2s
                      inject: [slow: {node: self, lasts: 1s, cpuFactor: 2}, crash: {node: self, lasts: 10ms, disk: WIPE}]
                """);
        Violation violation = Runner.run(scenario, 2).violations().get(0);

        Capsule shrunk = new Shrinker(new ShrinkLimits(400, Long.MAX_VALUE, 1))
                .shrink(scenario, 2, violation, ShrinkListener.NONE)
                .capsule();

        assertThat(shrunk.faults().faults()).singleElement().isInstanceOf(NodeFault.Crash.class);
        assertThat(shrunk.replay(ProgressListener.NONE).reproduced()).isTrue();
    }

    @Test
    void theFaultsOfATriggerAreRemovedAndSimplified() {
        String crash = "crash: {node: self, at: 0s, restartAfter: 1s";
        Fault both = trigger(crash + ", disk: WIPE}, isolate: {node: peer, at: 0s}");

        assertThat(FaultSimplifier.simpler(both, 3))
                .contains(trigger(crash + ", disk: WIPE}"), trigger(crash + "}, isolate: {node: peer, at: 0s}"));
    }

    private static Fault trigger(String faults) {
        return FaultPlan.fromYaml("- trigger: {when: SEND, inject: [" + faults + "]}")
                .faults()
                .get(0);
    }
}
