package dev.lockstep.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RunCodecTest {

    /** Raft with administration and random faults, and a protocol whose check fails. */
    @Tag("ci")
    @Test
    void aRunComesBackFromItsTextAsItWas() {
        Scenario raft = Scenario.builder("raft")
                .name("base")
                .nodes(3)
                // clients 3 to 13: their order is not that of texts
                .clients(11)
                .duration(Duration.ofSeconds(3))
                .build();
        Sweep held = Sweep.of(ScenarioTree.of(raft))
                .axis("randomFaults", "null", "{from: 1s, healAt: 2s, crashes: 1}")
                .seeds(1, 2);
        Sweep broken = Sweep.of(ScenarioTree.parse("{name: base, protocol: echo, duration: 2s}"))
                .axis("options.breakAfter", "50")
                .seeds(1, 1);
        for (Sweep sweep : List.of(held, broken)) {
            SweepPlan plan = sweep.plan();
            RunCodec text = new RunCodec(plan);
            List<SweepRun> runs = new ArrayList<>();
            sweep.run(runs::add);
            assertThat(runs).isNotEmpty().allSatisfy(run -> {
                String written = RunCodec.write(run);
                SweepRun read = text.read(written);
                assertThat(RunCodec.write(read)).isEqualTo(written);
                String row = LockstepMapper.json().write(text.row(run, "1"));
                SweepRun ofRow = text.read(
                        run.index(), LockstepMapper.json().readTree(row), run.capsule(), new double[] {1, 2, 3});
                assertThat(LockstepMapper.json().write(text.row(ofRow, "1"))).isEqualTo(row);
                assertThat(RunFigures.of(ofRow.result()))
                        .hasToString(RunFigures.of(run.result()).toString());
            });
        }
    }
}
