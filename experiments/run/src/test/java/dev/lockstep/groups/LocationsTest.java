package dev.lockstep.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.Cluster;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.Verdicts;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LocationsTest {

    private static final String BASE = """
            protocol: raft
            nodes: 30
            groups: 6
            clients: 6
            machines: {count: 6}
            network: {topology: {regions: {names: [us-east-1, us-west-2, eu-west-1]}}}
            workload: {openLoop: {rate: 10}}
            duration: 10s
            """;

    private static final String BY_REGION =
            "options={witnesses: [eu-west-1], leaderPriorities: {us-*: 1, us-west-2: 2}}";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "machines.count=5",
                "machines.count=11",
                "machines=null",
                "nodes=18",
                "nodes=24",
                "groups=1;nodes=5"
            })
    void regionsHoldInEveryGroup(String size) {
        Scenario scenario = scenario(size + ";" + BY_REGION + ";overrides=[{zone: eu-west-1, disk: {fsync: 5ms}}]");
        RaftOptions options = (RaftOptions) scenario.options();

        for (int replica = 0; replica < scenario.nodes(); replica++) {
            int id = replica % (scenario.nodes() / scenario.groups());
            int priority = List.of("eu-west-1", "us-east-1", "us-west-2").indexOf(scenario.groupOf(replica));
            assertThat(options.leaderPriorities().get(id)).isEqualTo(priority);
            assertThat(options.witnesses().contains(id)).isEqualTo(priority == 0);
            assertThat(scenario.overrides().get(0).nodes().contains(replica)).isEqualTo(priority == 0);
        }
        assertThat(scenario.notes()).noneMatch(note -> note.startsWith("witness"));
        assertThat(Scenario.fromYaml(scenario.toYaml()).toYaml()).isEqualTo(scenario.toYaml());
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 6, 7, 13})
    void anyMachineCanHoldAllWitnesses(int count) {
        for (int machine = 0; machine < count; machine++) {
            Scenario scenario = scenario("machines.count=" + count + ";options.witnesses=[{machine: " + machine + "}]");
            Cluster cluster = scenario.cluster();
            List<Integer> witnesses = ((RaftOptions) scenario.options()).witnesses();

            assertThat(cluster.replicasOn(machine))
                    .hasSize(6)
                    .allMatch(replica -> witnesses.equals(List.of(replica % 5)));
            assertThat(IntStream.range(0, 30).mapToObj(replica -> List.of(replica / 5, cluster.machineOf(replica))))
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void leadersGatherInThePreferredRegion() {
        RunResult result = Runner.run(scenario(BY_REGION), 1);

        Verdicts.assertPassed(result);
        assertThat(result.machines().get(1).leaders() + result.machines().get(4).leaders())
                .isEqualTo(6);
    }

    @Test
    void aBuiltScenarioAcceptsLocations() {
        Scenario changed = ScenarioTree.of(Scenario.fromYaml(BASE))
                .with(List.of("options.witnesses=[eu-west-1]"))
                .bind();

        assertThat(changed.machines().placement()).containsOnlyKeys(2).containsValue(List.of(2, 5));
    }

    @Test
    void surprisingPlacementsGetANote() {
        assertThat(scenario("options.witnesses=[2]").notes())
                .anyMatch(note -> note.contains("options.witnesses=[eu-west-1]"));
        assertThat(scenario("machines.count=20;options.leaderPriorities={machine 3: 1}")
                        .notes())
                .anyMatch(note -> note.contains("to 6 replicas"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "options.witnesses=[eu-west-9] | options.witnesses=eu-west-9",
                "options.witnesses=[{machine: 6}] | options.witnesses=6 must be a machine from 0 to 5",
                "options.witnesses=[us-*] | us-* cannot be met: 4 of the 5",
                "options.witnesses=[1, eu-west-1] | either locations or replica ids",
                "options.witnesses=[machine 2];machines=null | machine 2 cannot be met",
                "options.witnesses=[eu-west-1];machines.placement={0: [0]} | eu-west-1 cannot be met: machines.placement",
                "options={witnesses: [eu-west-1], leaderPriorities: {eu-west-1: 1}} | a witness never leads",
                "nodes=12;options.leaderPriorities={machine 0: 1, machine 1: 2, machine 2: 3} | needs 3 replicas",
                "options.leaderPriorities={machine 3: 2, us-east-1: 1} | machine 3 cannot be met: later entries",
                "overrides=[{region: mars, disk: {fsync: 1ms}}] | overrides[0].region=mars",
                "overrides=[{machine: 1, nodes: [0], disk: {fsync: 1ms}}] | must be the only one",
                "machines.placement={0: [9]} | machines.placement.0=[9]",
                "machines.placement={5: [0]} | machines.placement.5",
                "machines.placement={0: [1], 1: [1]} | a machine for each replica",
                "machines.placement={0: [0, 1, 2]} | but leaves 3"
            })
    void impossibleLocationsAreRejectedByName(String assignments, String message) {
        assertThatThrownBy(() -> scenario(assignments)).hasMessageContaining(message);
    }

    private static Scenario scenario(String assignments) {
        return ScenarioTree.parse(BASE).with(List.of(assignments.split(";"))).bind();
    }
}
