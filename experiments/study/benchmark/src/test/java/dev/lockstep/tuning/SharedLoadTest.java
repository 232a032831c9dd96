package dev.lockstep.tuning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.workload.Workloads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class SharedLoadTest {
    private static final ScenarioTree FILE = ScenarioTree.parse("{protocol: pbft, nodes: 10, duration: 1100ms}");

    private static TuningPlan plan(String parameter) {
        Scenario scenario = FILE.bind();
        return new TuningPlan(
                scenario,
                Goal.parse("messagesPerOperation", false, MetricRegistry.of(scenario)),
                List.of(),
                List.of(Parameter.parse(parameter, FILE)),
                Seeds.range(1, 5),
                0.05,
                Duration.ofHours(1));
    }

    @Test
    void allSettingsRunUnderTheLowestDefaultLoadAndTheResultCarriesIt() {
        List<Scenario> ran = new ArrayList<>();

        Tuning tuning = new Tuner(
                        plan("nodes=4,13"),
                        FILE,
                        1,
                        ProgressListener.NONE,
                        setting -> run -> ran.add(run.cell().scenario()))
                .sampling(0)
                .run();

        assertThat(ran).extracting(Scenario::workload).containsOnly(Workloads.openLoop(290));
        assertThat(tuning.setting().assignments()).containsExactly("nodes=4");
        assertThat(ran).contains(tuning.standaloneSetting().applyTo(FILE));
    }

    @Test
    void theLoadIsPinnedOnlyIfAParameterWouldChangeIt() {
        assertThat(plan("workload.openLoop.operations.readShare=0.1,0.9").loadAssignments())
                .contains("workload.openLoop.rate=500");
        assertThat(plan("clients=1,2").loadAssignments()).isEmpty();
    }
}
