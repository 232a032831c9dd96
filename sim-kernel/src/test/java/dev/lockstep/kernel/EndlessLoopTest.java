package dev.lockstep.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.host.DiskModel;
import dev.lockstep.host.NodeFailures;
import dev.lockstep.node.Node;
import dev.lockstep.realtime.RealTimeHost;
import java.time.Duration;
import org.example.loops.Looping;
import org.example.loops.Looping.Effect;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("ci")
class EndlessLoopTest {

    private static final long ENDLESS = Long.MAX_VALUE;

    private static void run(SimulationBuilder builder, int nodes, Node first) {
        Simulation simulation = builder.nodeFailures(NodeFailures.CRASH).build();
        simulation.addNode(context -> first);
        for (int node = 1; node < nodes; node++) {
            simulation.addNode(context -> new Looping(Effect.SEND, 0));
        }
        simulation.run();
    }

    @ParameterizedTest
    @EnumSource(Effect.class)
    void aLoopFailsAtItsLineEvenIfFailuresAreCrashes(Effect effect) {
        assertThatThrownBy(() -> run(Simulation.builder(), 2, new Looping(effect, ENDLESS)))
                .isInstanceOfSatisfying(InvariantViolation.class, violation -> {
                    assertThat(violation.facts().rule()).isEqualTo("callback-never-returns");
                    assertThat(violation.detail())
                            .startsWith("node 0, starting, does not return: it loops at org.example.loops.Looping.")
                            .containsPattern("Looping.start\\(Looping.java:\\d+\\), with more than 1,00");
                });
    }

    @ParameterizedTest
    @EnumSource(names = {"SEND", "APPEND", "SWALLOWED"})
    void aLoopFailsOnRealThreadsToo(Effect effect) {
        RealTimeHost host = RealTimeHost.builder().build();
        host.addReplica(context -> new Looping(effect, ENDLESS), DiskModel.INSTANT);
        host.addReplica(context -> new Looping(effect, 0), DiskModel.INSTANT);

        assertThatThrownBy(() -> host.run(Duration.ofMinutes(1))).hasStackTraceContaining("more than 1,0");
    }

    @Test
    void theLimitIsExact() {
        assertThat(completes(Simulation.builder(), 2, 1_000_016)).isTrue();
        assertThatThrownBy(() -> completes(Simulation.builder(), 2, 1_000_017))
                .hasMessageContaining("more than 1,000,016 ");
    }

    @Test
    void nodesAndPreloadedRecordsRaiseTheLimit() {
        assertThat(completes(Simulation.builder(), 50_000, 1_400_000)).isTrue();
        assertThat(completes(Simulation.builder().preloadedRecords(200_000), 2, 2_600_000))
                .isTrue();
    }

    @Test
    void aLongLogAndALargeMessageRaiseTheLimit() {
        Looping.Recovering node = new Looping.Recovering(200_000, 1_000_000, 3_500_000);

        run(Simulation.builder(), 2, node);

        assertThat(node.isDone()).isTrue();
    }

    private static boolean completes(SimulationBuilder builder, int nodes, long effects) {
        Looping node = new Looping(Effect.TIMER, effects);
        run(builder, nodes, node);
        return node.isDone();
    }
}
