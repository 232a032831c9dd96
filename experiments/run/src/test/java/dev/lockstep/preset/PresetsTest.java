package dev.lockstep.preset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.network.Topology;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.scenario.NodeOverride;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PresetsTest {
    @Test
    void theRoundTripAppliesToMembersAndNotToClients() {
        Topology.Mesh mesh = (Topology.Mesh)
                Scenario.fromYaml("{preset: etcd, rtt: 80ms}").network().topology();

        assertThat(mesh.delay().nanos().mean()).isEqualTo(40e6);
        assertThat(mesh.localDelay().nanos().mean()).isLessThan(1e6);
    }

    @Test
    void theUsersOwnFieldsTakePrecedenceAndKeepTheRest() {
        Scenario scenario = ScenarioTree.parse("{preset: etcd, options: {elections: {stickiness: false}}}")
                .with(List.of("settings.PRE_VOTE=true"))
                .bind();
        RaftOptions options = (RaftOptions) scenario.options();

        assertThat(options.elections().stickiness()).isFalse();
        assertThat(options.elections().preVote()).isTrue();
    }

    @Test
    void anAssignmentReplacesASettingInAnySpelling() {
        Scenario scenario = ScenarioTree.parse("{preset: etcd, settings: {ETCD_PRE_VOTE: false}}")
                .with(List.of("settings.pre-vote=true"))
                .bind();

        assertThat(scenario).isEqualTo(Scenario.fromYaml("{preset: etcd, settings: {ETCD_PRE_VOTE: true}}"));
        assertThat(((RaftOptions) scenario.options()).elections().preVote()).isTrue();
    }

    @Test
    void settingsInOverridesBecomeTheOptionsThatTheyChangeOnEachNode() {
        Scenario scenario = Scenario.fromYaml("""
            preset: etcd-3.4
            overrides:
              - {nodes: [0], settings: {pre-vote: true, max-wals: 3}}
              - {nodes: [0, 1], settings: {PreVote: false}, options: {retryTimeout: 1s}}
            """);

        assertThat(scenario.overrides())
                .containsExactly(
                        NodeOverride.of(List.of(0), "options.elections.preVote=true"),
                        NodeOverride.of(List.of(0), "options.elections.preVote=false", "options.retryTimeout=1s"),
                        NodeOverride.of(List.of(1), "options.retryTimeout=1s"));
        assertThat(scenario.notes()).containsExactly("ignored, because the preset does not model them: max-wals");
    }

    @Test
    void invalidSettingsInAnOverrideAreRejected() {
        assertThatThrownBy(() -> Scenario.fromYaml(
                        "{preset: etcd, overrides: [{nodes: [1], settings: {election-timeout: 200}}]}"))
                .hasMessageContaining("overrides[0].settings.election-timeout=200 must be at least 5 times");
    }

    @Tag("ci")
    @Test
    void anotherKindOfWorkloadReplacesThatOfThePreset() {
        assertThat(Scenario.fromYaml("{preset: memberlist-lan, workload: {closedLoop: {}}}")
                        .workload()
                        .isOpen())
                .isFalse();
    }

    @Tag("ci")
    @Test
    void ignoredSettingsAreNamedAlsoAfterTheScenarioWasStored() {
        Scenario scenario =
                Scenario.fromYaml("{preset: etcd-3.4, settings: {data-dir: /x, election-timout: 5, pre-vote: true}}");

        assertThat(Scenario.fromYaml(scenario.toYaml()).notes())
                .containsExactly(
                        "ignored, because the preset does not model them: data-dir, election-timout (did you mean"
                                + " election-timeout?)");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "preset: etdc | did you mean etcd?",
                "protocol: raft, rtt: 1ms | rtt=1ms must be written as network.roundTrip=1ms",
                "protocol: raft, settings: {} | preset is missing",
                "preset: etcd, protocol: pbft | protocol=pbft must be raft",
                "preset: etcd, rtt: 80 | rtt=80 must be a duration with a unit",
                "preset: etcd, rtt: 1ms, network: {topology: {mesh: {delay: 1ms}}} | must not be set with network.topology",
                "preset: etcd, settings: [1] | must be an object",
                "preset: etcd, settings: {pre-vote: perhaps} | must be true or false",
                "preset: etcd, settings: {pre-vote: true, PreVote: false} | must not be given twice"
            })
    void mistakesAreNamed(String fields, String message) {
        assertThatThrownBy(() -> Scenario.fromYaml("{" + fields + "}"))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContaining(message);
    }
}
