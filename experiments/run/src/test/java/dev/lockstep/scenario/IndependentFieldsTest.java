package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.network.NetworkConfig;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.workload.Workloads;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class IndependentFieldsTest {

    private static Scenario with(String yaml, String... assignments) {
        return ScenarioTree.parse(yaml).with(List.of(assignments)).bind();
    }

    private static JsonNode field(Scenario scenario, String path) {
        return ScenarioTree.of(scenario).toJson().at("/" + path.replace('.', '/'));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {openLoop: {operations: {readShare: 0}}}                    | workload.openLoop.rate
            {phases: [{closedLoop: {stop: 2s}}, {openLoop: {start: 2s}}]} | workload.phases.1.openLoop.rate
            {renewals: {load: {openLoop: {}}}}                          | workload.renewals.load.openLoop.rate
            {renewals: {load: {phases: [{openLoop: {}}]}}}              | workload.renewals.load.phases.0.openLoop.rate
            """)
    void anOmittedRateFollowsTheClusterUntilItIsSet(String workload, String rate) {
        String yaml = "{protocol: pbft, nodes: 13, workload: " + workload + "}";
        Scenario scenario = with(yaml);

        assertThat(field(scenario, rate).asDouble(0)).isEqualTo(290);
        assertThat(scenario.notes()).anyMatch(note -> note.contains("set " + rate + " for another"));
        assertThat(field(scenario.toBuilder().nodes(100).build(), rate).asDouble(0))
                .isEqualTo(5);
        assertThat(field(with(yaml, rate + "=290").toBuilder().nodes(100).build(), rate)
                        .asDouble(0))
                .isEqualTo(290);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            groups: 3                       | 15 | 6
            groups: 3, nodes: 9             | 9  | 6
            groups: 20, clients: 40         | 100 | 40
            groups: 3, preset: etcd         | 15 | 6
            groups: 3, faults: [{crash: {at: 1s, node: 14}}] | 15 | 6
            """)
    void aSizeThatIsNotSetFitsTheGroups(String fields, int nodes, int clients) {
        Scenario scenario = with("{protocol: raft, " + fields + "}");

        assertThat(List.of(scenario.nodes(), scenario.clients())).containsExactly(nodes, clients);
    }

    @Test
    void aSizeThatEqualsTheDefaultStillCountsAsSet() {
        assertThat(Scenario.builder("raft").groups(3).build()).isEqualTo(with("{protocol: raft, groups: 3}"));
        assertThatThrownBy(() -> Scenario.builder("raft").clients(5).groups(3).build())
                .hasMessage("clients=5 must be a multiple of groups=3");
        assertThatThrownBy(() ->
                        with("{protocol: raft, nodes: 5}").toBuilder().groups(3).build())
                .hasMessage("nodes=5 must be a multiple of groups=3");
    }

    @Test
    void aLaterCallReplacesEarlierAssignmentsEvenWithDefaultValues() {
        ScenarioBuilder builder = Scenario.builder("raft")
                .set("workload.openLoop.rate", 100)
                .set("network.loss", 0.01)
                .set("options.heartbeatInterval", "20ms")
                .workload(Workloads.openLoop(1_000))
                .network(NetworkConfig.defaults())
                .options(Scenario.builder("raft").build().options());

        assertThat(builder.build()).isEqualTo(Scenario.builder("raft").build());
        assertThat(builder.options(RaftOptions.class, same -> same).build().options())
                .isEqualTo(Scenario.builder("raft").build().options());
    }

    @Test
    void aPathIntoANameStartsFromItsValuesWhileOtherFieldsAreStillInvalid() {
        String graph = "options: {peers: {graph: SMALL_WORLD}}";
        String lateNode = "faults: [{crash: {at: 1s, node: 12}}]";

        assertThat(with(
                        "{protocol: rumor, " + graph + ", " + lateNode + "}",
                        "options.peers.graph.degree=6",
                        "nodes=13"))
                .isEqualTo(
                        with("{protocol: rumor, nodes: 13, options: {peers: {graph: {shape: SMALL_WORLD, degree: 6}}}, "
                                + lateNode + "}"));
    }

    @Test
    void aPathLeadsIntoTheNameOfAPhase() {
        String yaml =
                "{protocol: raft, workload: {phases: [{openLoop: {stop: 2s}}, {closedLoop: {start: 2s, operations: YCSB_B}}]}}";
        String mix = "workload.phases.1.closedLoop.operations";
        Scenario scenario = with(yaml, mix + ".keys.skew=1.5");

        assertThat(field(scenario, mix + ".keys.skew").asDouble(0)).isEqualTo(1.5);
        assertThat(field(scenario, mix + ".readShare").asDouble(0)).isEqualTo(0.95);
        assertThatThrownBy(() -> with(yaml, mix + ".keys.skewx=1.5")).hasMessageContaining("did you mean skew?");
    }
}
