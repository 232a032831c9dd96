package dev.lockstep.scenario.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.scenario.DroppedSettings;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProtocolChangeTest {
    private static final String RAFT = """
            protocol: raft
            options: {replication: {batchDelay: 10ms}}
            administration: [{at: 2s, action: {removeServer: {server: 3}}}]
            randomAdministration: {}
            overrides:
              - {nodes: [1], options: {heartbeatInterval: 20ms}, disk: {fsync: 9ms}}
              - {nodes: [2], from: 1s, live: true, options: {replication: {batchDelay: 1ms}}}
            """;

    /** Applies assignments to a file and to the scenario read from it, which must agree. */
    private static Scenario changed(String yaml, String... assignments) {
        Scenario ofFile = ScenarioTree.parse(yaml).with(List.of(assignments)).bind();
        Scenario ofValue = ScenarioTree.of(Scenario.fromYaml(yaml))
                .with(List.of(assignments))
                .bind();
        assertThat(ofValue).isEqualTo(ofFile);
        assertThat(ofValue.notes()).isEqualTo(ofFile.notes());
        return ofFile;
    }

    @Test
    void anAssignedPresetReplacesDefaultsButNotWhatWasSet() {
        assertThat(changed("protocol: raft", "preset=etcd", "rtt=10ms"))
                .isEqualTo(Scenario.fromYaml("{preset: etcd, rtt: 10ms}"));
        assertThat(changed("protocol: swim", "preset=memberlist-lan"))
                .isEqualTo(Scenario.fromYaml("preset: memberlist-lan"));
        assertThat(changed(
                        "protocol: raft",
                        "options.tickTimers=false",
                        "network.retransmission.attempts=3",
                        "preset=etcd"))
                .isEqualTo(Scenario.fromYaml(
                        "{preset: etcd, options: {tickTimers: false}, network: {retransmission: {attempts: 3}}}"));
    }

    @Test
    void aVariantGetsTheOptionsThatWereSetAndKeepsItsOtherDefaults() {
        Scenario gossip = changed("{protocol: anti-entropy, options: {period: 100ms}}", "protocol=gossip");

        assertThat(gossip).isEqualTo(Scenario.fromYaml("{protocol: gossip, options: {period: 100ms}}"));
        assertThat(DroppedSettings.note(gossip)).isEmpty();
    }

    @Test
    void anOptionThatWasSetToItsDefaultIsCarriedOver() {
        String options = "options: {answerTimeout: "
                + ScenarioTree.parse("protocol: anti-entropy")
                        .valueOf("options.answerTimeout")
                        .get(0) + "}";

        assertThat(changed("protocol: anti-entropy\n" + options, "protocol=gossip")
                        .options())
                .isEqualTo(Protocols.named("anti-entropy").defaultOptions())
                .isNotEqualTo(Protocols.named("gossip").defaultOptions());
    }

    @Test
    void anAutomaticValueIsDroppedForAProtocolThatCannotDeriveIt() {
        Scenario rumor = changed("protocol: raft", "options.retryTimeout=auto", "protocol=rumor");

        assertThat(rumor.options()).isEqualTo(Protocols.named("rumor").defaultOptions());
        assertThat(DroppedSettings.note(rumor).orElseThrow()).endsWith("options.retryTimeout");
    }

    @Test
    void theNoteNamesEverythingThatAnotherProtocolLacks() {
        Scenario pbft = changed(RAFT, "protocol=pbft");

        assertThat(pbft.notes())
                .contains(
                        "pbft runs without these settings of another protocol: options.replication.batchDelay, administration,"
                                + " randomAdministration, overrides.0.options.heartbeatInterval, overrides.1.options.replication.batchDelay");
        assertThat(pbft.toYaml()).contains("9ms");
        assertThat(Scenario.fromYaml(RAFT).toBuilder().set("protocol", "pbft").build())
                .isEqualTo(pbft);
    }

    @Test
    void defaultsAreNotReportedAsDropped() {
        assertThat(DroppedSettings.note(changed("protocol: raft", "protocol=pbft")))
                .isEmpty();
    }

    @Test
    void theOrderOfAssignmentsDoesNotMatter() {
        for (String from : List.of("protocol: raft", "protocol: anti-entropy", "protocol: rumor")) {
            assertThat(Scenario.fromYaml("{protocol: gossip, options: {fanOut: 3}}"))
                    .isEqualTo(changed(from, "options.fanOut=3", "protocol=gossip"))
                    .isEqualTo(changed(from, "protocol=gossip", "options.fanOut=3"))
                    .isEqualTo(ScenarioTree.parse(from)
                            .with(List.of("options.fanOut=3"))
                            .with(List.of("protocol=gossip"))
                            .bind());
        }
        assertThat(changed(RAFT, "protocol=pbft", "protocol=raft")).isEqualTo(Scenario.fromYaml(RAFT));
    }

    @Test
    void anAssignmentThatOnlyTheOldProtocolHasIsNamedAndNotPinned() {
        String[] assignments = {"options.heartbeatInterval=20ms", "protocol=pbft"};
        Scenario pbft = changed("protocol: raft", assignments);

        assertThat(DroppedSettings.note(pbft).orElseThrow()).endsWith(": options.heartbeatInterval");
        assertThat(DroppedSettings.applied(List.of(assignments), pbft)).containsExactly("protocol=pbft");
    }

    @Test
    void anOptionThatNeitherProtocolHasIsRejected() {
        assertThatThrownBy(() -> changed("protocol: raft", "options.fanOot=3", "protocol=gossip"))
                .hasMessageContaining("options.fanOot");
    }

    @Test
    void namingTheProtocolOfAPresetChangesNothing() {
        String etcd = "{preset: etcd, options: {replication: {batchDelay: 10ms}}}";

        assertThat(changed(etcd, "protocol=raft")).isEqualTo(Scenario.fromYaml(etcd));
        assertThatThrownBy(() -> changed(etcd, "protocol=pbft")).hasMessageContaining("all options of raft");
    }
}
