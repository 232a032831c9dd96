package dev.lockstep.explore.generate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.explore.hunt.StartingPoint;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.ScenarioTree;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClockDriftGeneratorTest {

    private static final Duration END = Duration.ofSeconds(20);

    private final Deployment<?> withLeases = ScenarioTree.of(StartingPoint.of("raft"))
            .with(List.of("options.reads.mode=LEASE", "options.reads.clockDriftBound=0.2"))
            .bind()
            .deployment();

    @Test
    void noClockIsFurtherFromAnotherThanTheProtocolForgives() {
        for (int seed = 1; seed <= 50; seed++) {
            KeyedDraw draw = new KeyedDraw(seed, "test", "clocks", 0);
            List<NodeFault.Clock> clocks =
                    ClockDriftGenerator.between(draw, withLeases, withLeases.toleratedClockDrift(), Duration.ZERO, END)
                            .stream()
                            .map(NodeFault.Clock.class::cast)
                            .toList();
            double all = clocks.get(0).driftPartsPerMillion() / 1e6;
            int replicas = withLeases.cluster().replicas();
            List<NodeFault.Clock> turns = clocks.subList(replicas, clocks.size());
            assertThat(turns)
                    .isNotEmpty()
                    .allSatisfy(turn ->
                            assertThat(all + turn.driftPartsPerMillion() / 1e6).isEqualTo(-all, within(1e-9)));
            double fast = Math.abs(all);
            assertThat((1 + fast) / (1 - fast)).isBetween(1.199, 1.2);
            assertOneAfterTheOther(turns);
        }
    }

    private static void assertOneAfterTheOther(List<? extends Fault> turns) {
        for (int i = 1; i < turns.size(); i++) {
            Fault before = turns.get(i - 1);
            assertThat(before.at().plus(before.window()))
                    .isLessThan(turns.get(i).at());
        }
    }
}
