package dev.lockstep.preset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.raft.RaftOptions;
import dev.lockstep.scenario.Scenario;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EtcdVersionTest {

    private static Scenario scenario(String preset, String settings) {
        return Scenario.fromYaml("{preset: " + preset + ", settings: {" + settings + "}}");
    }

    @ParameterizedTest
    @CsvSource({
        "etcd, '', false, 100000, 5000",
        "etcd-3.4, 'snapshot-catchup-entries: 7', false, 100000, 5000",
        "etcd-3.5, '', true, 100000, 5000",
        "etcd-3.5, 'pre-vote: false, experimental-snapshot-catchup-entries: 7', false, 100000, 7",
        "etcd-3.6, 'snapshot-count: 0, snapshot-catchup-entries: 0', true, 10000, 5000",
        "etcd-3.6, 'ETCD_SNAPSHOT_CATCHUP_ENTRIES: 7', true, 10000, 7",
        "etcd-3.6, 'experimental-snapshot-catchup-entries: 7', true, 10000, 7"
    })
    void eachVersionHasItsOwnDefaultsAndFlags(String preset, String settings, boolean preVote, int count, int catchUp) {
        RaftOptions options = (RaftOptions) scenario(preset, settings).options();

        assertThat(options.elections().preVote()).isEqualTo(preVote);
        assertThat(options.snapshots().everyEntries()).isEqualTo(count);
        assertThat(options.snapshots().trailingEntries()).isEqualTo(catchUp);
    }

    @Test
    void bothNamesOfOneSettingAreRejected() {
        assertThatThrownBy(() ->
                        scenario("etcd-3.6", "snapshot-catchup-entries: 7, experimental-snapshot-catchup-entries: 8"))
                .hasMessageContaining("must not be set with experimental-snapshot-catchup-entries");
    }

    @Test
    void onlyThePresetWithoutAVersionSaysWhichOneItModels() {
        assertThat(Scenario.fromYaml(scenario("etcd", "").toYaml()).notes())
                .singleElement()
                .asString()
                .startsWith("preset etcd models etcd 3.4");
        assertThat(scenario("etcd-3.4", "").notes()).isEmpty();
    }
}
