package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Collections2;
import dev.lockstep.fault.Fault;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.workload.Workloads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class BuilderAssignmentsTest {

    private static void assertEveryOrderGives(String yaml, List<Consumer<ScenarioBuilder>> calls) {
        Scenario expected = Scenario.fromYaml(yaml);
        for (List<Consumer<ScenarioBuilder>> order : Collections2.permutations(calls)) {
            ScenarioBuilder builder = Scenario.builder("raft");
            order.forEach(call -> call.accept(builder));
            assertThat(builder.build().toYaml()).isEqualTo(expected.toYaml());
        }
    }

    @Test
    void fieldsThatAreValidOnlyTogetherCanBeSetInAnyOrder() {
        assertEveryOrderGives(
                "{protocol: raft, nodes: 13, options: {electionTimeoutMin: 5s, electionTimeoutMax: 9s}, faults: [{crash: {at: 1s, node: 12}}]}",
                List.of(
                        scenario -> scenario.set("options.electionTimeoutMin", Duration.ofSeconds(5)),
                        scenario -> scenario.set("options.electionTimeoutMax", "9s"),
                        scenario -> scenario.set(
                                "faults", List.of(Map.of("crash", Map.of("at", Duration.ofSeconds(1), "node", 12)))),
                        scenario -> scenario.nodes(13)));
    }

    @Test
    void aPresetActsAsInAFile() {
        assertEveryOrderGives(
                "{preset: etcd, nodes: 3, rtt: 20ms, settings: {heartbeat-interval: 50}}",
                List.of(
                        scenario -> scenario.set("preset", "etcd"),
                        scenario -> scenario.set("rtt", Duration.ofMillis(20)),
                        scenario -> scenario.set("settings.heartbeat-interval", 50),
                        scenario -> scenario.nodes(3)));
    }

    @Test
    void aPathSelectsTheKindOfWorkload() {
        assertEveryOrderGives(
                "{protocol: raft, workload: {closedLoop: {outstanding: 4}}}",
                List.of(scenario -> scenario.set("workload.closedLoop.outstanding", 4)));
    }

    @Test
    void theLaterOfTwoCallsForOneFieldApplies() {
        assertThat(Scenario.builder("raft").set("nodes", 7).nodes(5).build().nodes())
                .isEqualTo(5);
        assertThat(Scenario.builder("raft").nodes(3).set("nodes", 7).build().nodes())
                .isEqualTo(7);
        assertThat(Scenario.builder("raft")
                        .set("workload.openLoop.rate", 10)
                        .workload(Workloads.openLoop(20))
                        .build())
                .isEqualTo(Scenario.builder("raft")
                        .workload(Workloads.openLoop(20))
                        .build());
    }

    @Test
    void callsThatModifyAFieldKeepItsAssignments() {
        Fault second = Scenario.fromYaml("{protocol: raft, faults: [{crash: {at: 2s, node: 2}}]}")
                .faults()
                .faults()
                .get(0);
        Scenario scenario = Scenario.builder("raft")
                .set("faults.0", "{crash: {at: 1s, node: 1}}")
                .fault(second)
                .set("options.heartbeatInterval", "20ms")
                .options(RaftOptions.class, raft -> raft.withPipelineEntries(8))
                .build();

        assertThat(scenario.faults().faults()).hasSize(2).endsWith(second);
        RaftOptions assigned = (RaftOptions) Scenario.fromYaml("{protocol: raft, options: {heartbeatInterval: 20ms}}")
                .options();
        assertThat(scenario.options()).isEqualTo(assigned.withPipelineEntries(8));
    }

    @Test
    void errorsNameThePath() {
        for (String path : List.of("options.perod", "options.period", "nodes", "nodes=3", "seed", "protocol", "a..b")) {
            assertThatThrownBy(() -> Scenario.builder("gossip").set(path, -1).build())
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining(path);
        }
    }
}
