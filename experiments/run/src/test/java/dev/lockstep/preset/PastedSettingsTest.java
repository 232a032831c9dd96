package dev.lockstep.preset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.raft.RaftOptions;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PastedSettingsTest {

    private static final String THREE = "'a=http://a:2380,a=https://a:2381, b=http://b:2380,c=http://c:2380'";

    private static Scenario scenario(String preset, String settings) {
        return Scenario.fromYaml("{preset: " + preset + ", settings: {" + settings + "}}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "memberlist-lan | gossip_lan: {probe_interval: 9s, suspicion_mult: 7}",
                "memberlist-wan | gossip_wan: [{probe_interval: 9s}], SuspicionMult: 7"
            })
    void theConsulBlockOfThePoolActs(String preset, String settings) {
        assertThat(scenario(preset, settings)).isEqualTo(scenario(preset, "ProbeInterval: 9s, SuspicionMult: 7"));
    }

    @Test
    void theRestOfAnAgentConfigurationIsReported() {
        Scenario scenario = scenario(
                "memberlist-lan",
                "node_name: a, ports: {http: 1}, gossip_wan: {probe_interval: 7s}, gossip_lan: {probe_intervall: 3s}");

        assertThat(scenario.options()).isEqualTo(scenario("memberlist-lan", "").options());
        assertThat(scenario.ignoredSettings())
                .containsExactly(
                        "node_name",
                        "ports",
                        "gossip_wan (it configures the other pool: use preset memberlist-wan)",
                        "probe_intervall (did you mean ProbeInterval?)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"settings.ProbeInterval=9s", "settings.gossip_lan.ProbeInterval=9s"})
    void anAssignmentReplacesASettingInsideOrOutsideItsBlock(String assignment) {
        for (String settings :
                List.of("gossip_lan: {probe_interval: 2s, gossip_nodes: 5}", "probe_interval: 2s, gossip_nodes: 5")) {
            ScenarioTree tree = ScenarioTree.parse("{preset: memberlist-lan, settings: {" + settings + "}}");

            assertThat(tree.with(List.of(assignment)).bind())
                    .isEqualTo(scenario("memberlist-lan", "ProbeInterval: 9s, GossipNodes: 5"));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "etcd | snapshot-catchup-entries | (a setting of etcd 3.6, not of 3.4: use preset etcd-3.6)",
                "etcd-3.6 | ETCD_ENABLE_V2 | (a setting of etcd 3.4 and 3.5, not of 3.6: use preset etcd-3.4 or etcd-3.5)",
                "etcd-3.5 | ETCD_ELECTION_TIMOUT | (did you mean election-timeout?)",
                "etcd-3.5 | --data-dri | (did you mean data-dir?)",
                "memberlist-lan | gossip_lna | (did you mean gossip_lan?)"
            })
    void anUnknownSettingComesWithAHint(String preset, String name, String hint) {
        assertThat(scenario(preset, name + ": 1").ignoredSettings()).containsExactly(name + " " + hint);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "settings: {initial-cluster: " + THREE + "} | 3",
                "nodes: 3, settings: {ETCD_INITIAL_CLUSTER: " + THREE + "} | 3",
                "settings: {initial-cluster: [a=u, b=v]} | 2",
                "settings: {initial-cluster: null} | 5",
                "groups: 2, clients: 2, settings: {initial-cluster: " + THREE + "} | 6",
                "nodes: 4, options: {membership: {initialServers: 3}}, settings: {initial-cluster: " + THREE + "} | 4",
                "overrides: [{nodes: [0], settings: {pre-vote: false}}], settings: {initial-cluster: a=u} | 1"
            })
    void theInitialClusterGivesTheNumberOfNodes(String fields, int nodes) {
        Scenario scenario = Scenario.fromYaml("{preset: etcd-3.5, " + fields + "}");

        assertThat(scenario.nodes()).isEqualTo(nodes);
        assertThat(scenario.ignoredSettings()).isNull();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "preset: etcd, nodes: 5, settings: {initial-cluster: " + THREE + "} | nodes=5 must be 3 or omitted",
                "preset: etcd, settings: {initial-cluster: 'a,b'} | must be NAME=URL pairs",
                "preset: memberlist-lan, settings: {gossip_lan: 3} | settings.gossip_lan=3 must be an object",
                "preset: memberlist-lan, settings: {GossipNodes: 1, gossip_lan: {gossip_nodes: 2}} | given twice"
            })
    void contradictionsAreRejected(String fields, String message) {
        assertThatThrownBy(() -> Scenario.fromYaml("{" + fields + "}")).hasMessageContaining(message);
    }

    @Test
    void anOverrideThatRepeatsTheCurrentSettingsIsNoted() {
        assertThat(Scenario.fromYaml("{preset: etcd-3.5, overrides: [{nodes: [0], settings: {pre-vote: true}}]}")
                        .notes())
                .containsExactly("overrides[0].settings change nothing: these nodes already have those values");
    }

    @ParameterizedTest
    @ValueSource(strings = {"settings.ELECTION_TIMEOUT=2500", "settings.max-wals=3", "rtt=80ms", "preset=etcd-3.6"})
    void aLoadedScenarioAcceptsTheSameAssignmentsAsItsFile(String assignment) {
        ScenarioTree file = ScenarioTree.parse("""
            preset: etcd
            rtt: 10ms
            settings: {election-timeout: 2000}
            options: {retryTimeout: 1s}
            overrides: [{nodes: [0], settings: {heartbeat-interval: 300}}]
            """);

        assertThat(ScenarioTree.of(file.bind()).with(List.of(assignment)).bind())
                .isEqualTo(file.with(List.of(assignment)).bind());
    }

    @Test
    void anOptionThatWasChangedAfterLoadingTakesPrecedence() {
        Scenario changed = ScenarioTree.of(scenario("etcd", ""))
                .with(List.of("options.heartbeatInterval=50ms"))
                .bind();
        RaftOptions options = (RaftOptions) ScenarioTree.of(changed)
                .with(List.of("settings.heartbeat-interval=500"))
                .with(List.of("settings.election-timeout=2500"))
                .bind()
                .options();

        assertThat(options.heartbeatInterval()).isEqualTo(Duration.ofMillis(50));
        assertThat(options.electionTimeoutMin()).isEqualTo(Duration.ofMillis(2500));
    }
}
