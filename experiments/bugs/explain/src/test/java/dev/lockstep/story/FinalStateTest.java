package dev.lockstep.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.check.Invariant;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Scenario;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The explanation of an invariant that fails in {@code finish}. */
class FinalStateTest {

    public static final class BlamesNode1 implements Invariant {
        @Override
        public String name() {
            return "caught-up";
        }

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {}

        @Override
        public void finish(long endNanos) {
            throw violation("node 1 is behind").nodes(1);
        }
    }

    private static Recording recording(String faults) {
        Scenario scenario = Scenario.fromYaml(
                """
                protocol: raft
                nodes: 3
                clients: 0
                duration: 3s
                """ + "faults: [" + faults + "]\nchecks: {custom: [" + BlamesNode1.class.getName() + "]}");
        return Recording.of(scenario, 1, null, 1_000, ProgressListener.NONE);
    }

    @Test
    void theSliceStartsAtTheNamedNodeAndMarksNoEvent() {
        List<String> lines = recording("crash: {node: 1, at: 2s}").dataFlow(1);

        assertThat(lines.get(1)).containsPattern("#\\d+  node 1");
        assertThat(lines).containsSequence("  3.000000 s  the run ends", "      ✗ caught-up is violated");
        assertThat(String.join("\n", lines)).containsOnlyOnce("✗");
    }

    @Test
    void mergedEventsKeepTheirOwnTimes() {
        assertThat(recording("").trace().text()).containsPattern("becomes leader.* \\(at \\d\\.\\d{3} s\\)");
    }
}
