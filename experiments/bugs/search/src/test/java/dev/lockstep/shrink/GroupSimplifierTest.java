package dev.lockstep.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioEditor;
import dev.lockstep.scenario.ScheduledAction;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupSimplifierTest {

    private static final Scenario SCENARIO = Scenario.fromYaml("""
            protocol: raft
            nodes: 9
            groups: 3
            clients: 3
            machines: {count: 6}
            faults:
            - crash: {machine: 4, at: 1s}
            - pause: {machine: leader, group: 1, at: 2s}
            - pause: {node: 2, group: 2, at: 3s}
            administration: [{at: 4s, group: 1, action: {transferLeadership: {to: 1}}}]
            """);

    private final GroupSimplifier simplifier = new GroupSimplifier(SCENARIO);

    @Test
    void aSingleGroupKeepsItsOwnPartOfEachStep() {
        Scenario alone = simplifier.fewerGroups().findFirst().orElseThrow().build();

        assertThat(alone.nodes()).isEqualTo(3);
        assertThat(alone.machines()).isNull();
        assertThat(alone.faults()).hasToString("crash node 1 at 1s\npause leader at 2s");
        assertThat(alone.administration()).extracting(ScheduledAction::group).containsExactly(0);
    }

    @Test
    void theFirstGroupsKeepTheirMachines() {
        List<Scenario> candidates =
                simplifier.fewerGroups().map(ScenarioEditor::build).toList();

        assertThat(candidates.getLast().faults())
                .hasToString("crash machine 4 at 1s\npause machine of leader of group 1 at 2s");
    }

    @Test
    void aMachineNarrowsToAReplicaAndARoleToAMachine() {
        assertThat(simplifier
                        .narrowerTargets()
                        .map(each -> each.build().faults().toString()))
                .anyMatch(plan -> plan.contains("crash node 4 at 1s"))
                .anyMatch(plan -> plan.contains("pause machine 5 at 2s"));
    }
}
