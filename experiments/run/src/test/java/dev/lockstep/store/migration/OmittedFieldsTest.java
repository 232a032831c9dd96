package dev.lockstep.store.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.gossip.gossipsub.GossipsubOptions;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.node.CongestionControl;
import dev.lockstep.node.CongestionSettings;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.store.ScenarioIdentity;
import dev.lockstep.workload.Trace;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

class OmittedFieldsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                        | NONE | 4194304
            {ordering: DATAGRAM}      | NONE | 4194304
            {congestionControl: NONE} | NONE | 4194304
            {congestionControl: RENO} | RENO | 1073741824
            """)
    void aScenarioFromBeforeTheDefaultWindowKeepsItsLinks(String network, CongestionControl control, long maxBytes) {
        JsonNode stored = stored(network);
        ((ObjectNode) stored.path("network")).remove(List.of("maxWindow", "slowStartAfterIdle"));

        assertThat(opened(stored, 10).congestion()).isEqualTo(new CongestionSettings(control, maxBytes, true));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{congestionControl: RENO, maxWindow: 64KiB, slowStartAfterIdle: false}"})
    void aScenarioOfThisReleaseIsUnchanged(String network) {
        assertThat(opened(stored(network), RuntimeRevision.LATEST))
                .isEqualTo(scenario(network).network());
    }

    @ParameterizedTest
    @CsvSource({"2MiB, 11, 2147483647", "2MiB, 12, 1048576", "1KiB, 11, 1048576"})
    void gossipsubKeepsPublishingLargeValuesFromBeforeItsLimit(String size, int revision, int limit) {
        JsonNode stored = ScenarioTree.of(
                        Scenario.fromYaml("{protocol: gossipsub, workload: {valueSize: " + size + "}}"))
                .toJson();
        ((ObjectNode) stored.path("options")).remove("maxMessageBytes");

        OmittedFields.fillInResolved(stored, revision);

        assertThat(((GossipsubOptions) ScenarioTree.ofStored(stored).bind().options()).maxMessageBytes())
                .isEqualTo(limit);
    }

    @Test
    void theFormerDefaultsOfRaftAndGossipsubEqualAutoAcrossReleases() {
        assertThat(
                        identity(
                                "raft, options: {electionTimeoutMin: 1s, electionTimeoutMax: 2s, heartbeatInterval: 150ms, searchInterval: 50ms}"))
                .isEqualTo(identity("raft"));
        assertThat(identity("gossipsub, options: {dLow: 4, dHigh: 12, dOut: 2}"))
                .isEqualTo(identity("gossipsub"));
    }

    private static JsonNode identity(String fields) {
        return ScenarioIdentity.acrossVersions(
                ScenarioTree.of(Scenario.fromYaml("{protocol: " + fields + "}")).toJson());
    }

    private static Scenario scenario(String network) {
        return Scenario.fromYaml("{protocol: raft, network: " + network + "}");
    }

    private static JsonNode stored(String network) {
        return ScenarioTree.of(scenario(network)).toJson();
    }

    private static NetworkConfig opened(JsonNode stored, int revision) {
        OmittedFields.fillInResolved(stored, revision);
        return ScenarioTree.ofStored(stored).bind().network();
    }

    @ParameterizedTest
    @CsvSource(delimiterString = ">>", textBlock = """
            10 >> time_s,key|30,a|31,b|                 >> at_s,key|30,a|31,b|
            10 >> Time of requests|Time (ms);Key|30;a|  >> Time of requests|at (ms);Key|30;a|
            10 >> time,key|0,a|1,b|                     >> time,key|0,a|1,b|
            10 >> timestamp,key|1700158623,a|           >> timestamp,key|1700158623,a|
            10 >> op_time,key|500,a|                    >> op_time,key|500,a|
            11 >> time_s,key|30,a|31,b|                 >> time_s,key|30,a|31,b|
            """)
    void theRequestsOfAStoredTraceKeepTheirTimes(int revision, String stored, String read) {
        ObjectNode scenario = JsonNodeFactory.instance.objectNode();
        ObjectNode trace = scenario.putObject("workload").putObject("trace").put("csv", stored.replace('|', '\n'));

        OmittedFields.fillInResolved(scenario, revision);

        assertThat(trace.path("csv").asString("")).isEqualTo(read.replace('|', '\n'));
    }

    @Test
    void aStoredTraceOrGraphThatIsNowAmbiguousIsReadAsBefore() {
        ObjectNode stored = (ObjectNode) LockstepMapper.yaml().readTree("""
                protocol: gossip
                nodes: 4
                workload: {trace: {csv: "time;verb;key;size\\n2;get;a,b;24.000\\n3.5;put;c;\\n"}}
                options: {peers: {graph: {edgeList: "node,peer1,peer2\\n0,1,2\\n1,2,3\\n2,3,\\n"}}}
                """);

        OmittedFields.fillInResolved(stored, 10);

        assertThat(((Trace) ScenarioTree.ofStored(stored).bind().workload())
                        .csv()
                        .lines())
                .containsExactly("at_s,client,kind,key,bytes", "2.000000000,,,\"a,b\",24", "3.500000000,,,\"c\",");
        assertThat(stored.at("/options/peers/graph/format").asString("")).isEqualTo("EDGES");
    }

    @Test
    void aStoredAdjacencyListWithRemarksOpens() {
        ObjectNode stored = (ObjectNode) LockstepMapper.yaml().readTree("""
                protocol: gossip
                nodes: 5
                options: {peers: {graph: {format: ADJACENCY_LIST, edgeList: "node,peer1,peer2,remark\\n0,1,2,old\\n1,3,,\\n"}}}
                """);

        OmittedFields.fillInResolved(stored, 10);

        assertThat(ScenarioTree.ofStored(stored).bind().nodes()).isEqualTo(5);
        assertThat(stored.at("/options/peers/graph/edgeList").asString("")).isEqualTo("0,1,2,old\n1,3,,\n");
    }
}
