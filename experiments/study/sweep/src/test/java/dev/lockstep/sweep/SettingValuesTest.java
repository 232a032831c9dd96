package dev.lockstep.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingValuesTest {

    private static final ScenarioTree ETCD =
            ScenarioTree.parse("{preset: etcd, nodes: 3, rtt: 80ms, settings: {ETCD_HEARTBEAT_INTERVAL: 200}}");

    private static boolean isMet(ScenarioTree base, String constraint, String assignment) {
        return Constraint.parse(constraint).isMet(new CellSource(base, null, List.of()).fields(List.of(assignment)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "settings.election-timeout >= 5 * settings.heartbeat-interval; 1000; true",
                "settings.election-timeout >= 5 * settings.heartbeat-interval; 900; false",
                "settings.election-timeout-settings.heartbeat-interval == 1800; 2s; true",
                "settings.election-timeout-100-nodes == 1897; 2000; true",
                "settings.election-timeout - 1s == 1s; 2000; true",
                "settings.election-timeout == 25*rtt && settings.heartbeat-interval == 200; 2000; true",
                "settings.election-timeout-rtt == 1920ms; 2000; true",
                "options.electionTimeoutMin == 2s; 2000; true",
                "!settings.pre-vote and settings.snapshot-count == 100000; 2000; true"
            })
    void constraintsReadSettingsAndTheirDefaults(String constraint, String electionTimeout, boolean isMet) {
        assertThat(isMet(ETCD, constraint, "settings.election-timeout=" + electionTimeout))
                .isEqualTo(isMet);
    }

    @Test
    void aConstraintReadsTheSettingsOfABlock() {
        assertThat(isMet(
                        ScenarioTree.parse("{preset: memberlist-lan}"),
                        "settings.gossip_lan.probe_interval == 4 * settings.ProbeTimeout",
                        "settings.gossip_lan.probe_interval=2s"))
                .isTrue();
    }

    @Test
    void aMisspelledSettingInAConstraintGetsASuggestion() {
        assertThatThrownBy(() -> isMet(ETCD, "settings.election-timout > 1", "nodes=3"))
                .hasMessageContaining("did you mean election-timeout?");
    }

    @Test
    void aSweepOverAMisspelledSettingGetsASuggestion() {
        Sweep sweep = Sweep.of(ETCD).axis("settings.election-timout", "1000", "2000");

        assertThatThrownBy(sweep::plan).hasMessageContaining("did you mean election-timeout?");
    }
}
