package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.store.ScenarioIdentity;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The revision selects defaults and presets, however it is set. */
class RevisedDefaultsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "preset: etcd-3.5\nrtt: 80ms\nsettings: {quota-backend-bytes: 5000}",
                "preset: etcd-3.6\nnetwork: {congestionControl: CUBIC}",
                "preset: etcd\nnodes: 6\nclients: 2\ngroups: 2\nmachines: {count: 3}\noverrides: [{nodes: [0], costs: {apply: 1ms}}]",
                "preset: etcd\noverrides: [{nodes: [0], from: 5m, settings: {election-timeout: 2000}}]\nduration: 10m",
                "preset: memberlist-lan",
                "protocol: broadcast\nnodes: 150"
            })
    void aFileAnAssignmentAndTheBuilderAgree(String file) {
        Scenario latest = Scenario.fromYaml(file);
        Scenario older = Scenario.fromYaml(file + "\nruntimeRevision: 4");

        assertThat(ScenarioTree.of(older).toJson())
                .isNotEqualTo(ScenarioTree.of(latest)
                        .with(List.of("runtimeRevision=4"))
                        .toJson());
        assertThat(ScenarioTree.of(latest).with(List.of("runtimeRevision=4")).bind())
                .isEqualTo(older);
        assertThat(latest.toBuilder().runtimeRevision(4).build()).isEqualTo(older);
        assertThat(older.toBuilder().runtimeRevision(null).build()).isEqualTo(latest);
        assertThat(ScenarioTree.parse(file).asOfRelease(4).bind()).isEqualTo(older);
    }

    @ParameterizedTest
    @ValueSource(strings = {"preset: etcd-3.5", "protocol: broadcast\nnodes: 150"})
    void theReleaseOfRevision5AppliedItsDefaultsToOlderRevisions(String file) {
        Scenario own = Scenario.fromYaml(file + "\nruntimeRevision: 5");
        Scenario older =
                ScenarioTree.parse(file + "\nruntimeRevision: 4").asOfRelease(5).bind();

        assertThat(older.runtimeRevision()).isEqualTo(4);
        assertThat(older.network()).isEqualTo(own.network());
        assertThat(older.workload()).isEqualTo(own.workload());
    }

    @Test
    void aSettingThatTheRevisionDoesNotModelIsReported() {
        assertThat(Scenario.fromYaml("{preset: etcd-3.5, runtimeRevision: 4, settings: {max-request-bytes: 9}}")
                        .ignoredSettings())
                .containsExactly("max-request-bytes (only later runtime revisions model it)");
    }

    @Test
    void aLaterRevisionIsRejectedBeforeTheFieldsThatItMayHaveAdded() {
        int later = RuntimeRevision.LATEST + 1;

        assertThatThrownBy(() -> Scenario.fromYaml("{preset: etcd-9, colour: red, runtimeRevision: " + later + "}"))
                .hasMessageContaining("runtimeRevision=" + later + " must be between 1 and " + RuntimeRevision.LATEST);
    }

    @Test
    void anOverriddenSettingIsTheSameAfterItWasStored() {
        JsonNode fields = ScenarioTree.of(Scenario.fromYaml(
                        "{preset: etcd, overrides: [{nodes: [1], settings: {quota-backend-bytes: 9000}}]}"))
                .toJson();

        assertThat(ScenarioIdentity.of(LockstepMapper.json().readTree(fields.toString())))
                .isEqualTo(ScenarioIdentity.of(fields));
    }

    /** The fingerprint is that of release dc2fe39. */
    @Test
    void theDirectoriesOfRevision1HaveThePresetOfTheirRelease() {
        ScenarioTree file =
                ScenarioTree.parse("{preset: etcd, rtt: 20ms, duration: 4s, workload: {openLoop: {rate: 20}}}");

        assertThat(Runner.run(file.asOfRelease(1).bind(), 1).fingerprint()).isEqualTo("64949040776e4a5d");
    }
}
