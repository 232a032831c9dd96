package dev.lockstep.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.raft.RaftOptions;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Seeds;
import java.util.List;
import org.junit.jupiter.api.Test;

class PresetExperimentTest {

    private static final Scenario ETCD = Scenario.fromYaml("{preset: etcd-3.5, nodes: 3, duration: 5s}");

    @Test
    void settingsVaryInSweepsAndInEveryArm() {
        Grid sweep = Grid.of(ETCD)
                .with(Parameter.ofFunction("size", List.of(5), (scenario, nodes) -> scenario.nodes(nodes)))
                .with(Parameter.ofField("settings.heartbeat-interval", List.of(500)))
                .with(Parameter.ofField("settings.election-timeout", List.of(2500, 5000)));
        Grid arms = sweep.with(
                new Grid.Arm("other", (base, fixed) -> base.with(fixed).with(List.of("clients=1")), false));

        assertThat(timeoutsMillis(sweep)).containsExactly(2500L, 5000L);
        assertThat(timeoutsMillis(arms)).containsExactly(2500L, 2500L, 5000L, 5000L);
    }

    @Test
    void aMisspelledSettingGetsASuggestion() {
        assertThatThrownBy(() -> Experiment.of(ETCD)
                        .vary("settings.election-timout", 1000, 2000)
                        .run())
                .hasMessageContaining("did you mean election-timeout?");
    }

    private static List<Long> timeoutsMillis(Grid grid) {
        return grid.prepare(Seeds.range(1, 2), 1).plan().cells().stream()
                .map(cell -> ((RaftOptions) cell.scenario().options())
                        .electionTimeoutMin()
                        .toMillis())
                .toList();
    }
}
