package dev.lockstep.groups;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static dev.lockstep.scenario.Verdicts.assertPassedExcept;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.host.Observer;
import dev.lockstep.measure.ActionOutcome;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GroupsTest {

    private static final String THREE_GROUPS = """
            protocol: raft
            nodes: 9
            clients: 6
            groups: 3
            duration: 12s
            workload: {openLoop: {rate: 300, operations: {keys: {count: 100}, writes: {append: 1, compareAndSet: 1}}}}
            checks: {linearizability: true}
            """;

    @Test
    void otherGroupsContinueWhileOneHasLostItsMajority() {
        RunResult result = Runner.run(
                Scenario.fromYaml(THREE_GROUPS + "faults: [{crash: {node: 3, at: 4s}}, {crash: {node: 4, at: 4s}}]"),
                1);

        assertPassedExcept(result, "progress");
        assertThat(result.operations().succeeded()).isBetween(2_000L, 2_700L);
    }

    @Test
    void operationsOfTwoGroupsNeverShareAKey() {
        Scenario scenario = Scenario.fromYaml(THREE_GROUPS);
        Map<String, Integer> owners = new HashMap<>();
        Observer watch = (timeNanos, node, event) -> {
            if (event instanceof ClientEvent.Invoked invoked
                    && invoked.operation() instanceof KeyValueOperation operation) {
                int group = (node - scenario.nodes()) % scenario.groups();
                assertThat(owners.merge(operation.key(), group, (first, second) -> first))
                        .isEqualTo(group);
            }
        };

        Runner.prepare(scenario, 1, List.of(watch)).execute(ProgressListener.NONE);

        assertThat(owners).hasSize(102).containsValues(0, 1, 2);
    }

    @Test
    void aRoleIsThatOfTheFirstGroup() {
        Scenario scenario = Scenario.fromYaml(THREE_GROUPS + "faults: [{crash: {node: leader, at: 4s}}]");

        RunResult result = Runner.run(scenario, 5);

        assertPassed(result);
        assertThat(result.faults().toString()).contains("crash").doesNotContain("node=leader");
    }

    @Test
    void aViolationSaysInWhichGroupItIs() {
        GroupIds ids = GroupIds.of(3, new Cluster(9, 3));
        Invariant noEvents = new GroupObservers.OfInvariant(
                ids,
                IntStream.range(0, 3)
                        .<Invariant>mapToObj(group -> new NoEvents())
                        .toList());

        assertThatThrownBy(() -> noEvents.observe(0, 7, new ProtocolEvent() {}))
                .isInstanceOf(InvariantViolation.class)
                .hasMessage(
                        "no-events: in group 2, whose node 0 is node 6 of the run (its client 3 is client 11): node 1 spoke");
    }

    @Test
    void eachNodeHasOneNumberInItsGroup() {
        GroupIds ids = GroupIds.of(4, new Cluster(12, 8));

        for (int node = 0; node < 20; node++) {
            assertThat(ids.inRun(ids.groupOf(node), ids.within(node))).isEqualTo(node);
        }
        assertThat(IntStream.range(12, 20).map(ids::groupOf)).containsExactly(0, 1, 2, 3, 0, 1, 2, 3);
    }

    @Test
    void anUnevenDivisionIsNotReportedAsAnOption() {
        assertThatThrownBy(() -> Scenario.fromYaml("{protocol: raft, groups: 4, nodes: 12, clients: 5}"))
                .hasMessage("clients=5 must be a multiple of groups=4");
        assertThatThrownBy(() -> Scenario.fromYaml("{protocol: raft, groups: 5, nodes: 12}"))
                .hasMessage("nodes=12 must be a multiple of groups=5");
    }

    @Test
    void refusesWhatCannotBeDivided() {
        assertRefused("nodes: 10", "nodes=10 must be a multiple of groups=3");
        assertRefused("clients: 7", "clients=7 must be a multiple of groups=3");
        assertRefused("groups: 0", "groups=0 must be between 1 and 1000000");
        assertRefused(
                "workload: {openLoop: {operations: {keys: {count: 2}}}}\nrouting: CLIENT",
                "keys.count=2 must be at least groups=3");
        assertRefused("workload: {trace: {csv: \"at_s\\n1\\n\"}}\nrouting: CLIENT", "groups=3 must be 1 with a trace");
        assertRefused(
                "administration: [{at: 1s, group: 3, action: {transferLeadership: {to: 1}}}]",
                "administration[0].group=3 must be below groups=3");
    }

    @Test
    void anActionMovesTheLeaderOfItsOwnGroup() {
        Scenario scenario = Scenario.fromYaml(THREE_GROUPS + """
                administration:
                - {at: 2s, group: 1, action: {transferLeadership: {to: 2}}}
                - {at: 2s, group: 2, action: {transferLeadership: {to: 1}}}
                """);
        Run run = Runner.prepare(scenario, 1);

        RunResult result = run.execute(ProgressListener.NONE);

        assertPassed(result);
        assertThat(result.administration()).extracting(ActionOutcome::group).containsExactly(1, 2);
        assertThat(GroupIds.leaderOf(run.roles(), 1)).isEqualTo(5);
        assertThat(GroupIds.leaderOf(run.roles(), 2)).isEqualTo(7);
        assertThat(Scenario.fromYaml(scenario.toYaml())).isEqualTo(scenario);
    }

    @Test
    void readsBackWhatItWrote() {
        assertThat(Scenario.fromYaml(Scenario.fromYaml(THREE_GROUPS).toYaml()))
                .isEqualTo(Scenario.fromYaml(THREE_GROUPS));
    }

    private static void assertRefused(String line, String reason) {
        String field = line.substring(0, line.indexOf(':'));
        String others = THREE_GROUPS
                .lines()
                .filter(other -> !other.startsWith(field + ":"))
                .reduce("", (text, other) -> text + other + "\n");
        assertThatThrownBy(() -> Scenario.fromYaml(others + line)).hasMessageContaining(reason);
    }

    private static final class NoEvents implements Invariant {

        @Override
        public String name() {
            return "no-events";
        }

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {
            throw violation("node " + node + " spoke");
        }
    }
}
