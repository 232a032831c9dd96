package dev.lockstep.property;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.scenario.Scenario;
import java.nio.file.Path;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The verdict of runs in which a fault never finds a node in its role. */
class VacantRoleTest {

    @TempDir
    Path capsules;

    /** The second fault keeps the first from waiting for the election. */
    private static Scenario crashingTheLeaderAt(int millis, String checks) {
        return Scenario.fromYaml("{protocol: raft, nodes: 3, duration: 5s, workload: {rate: 20}, checks: {" + checks
                + "}, faults: [crash: {node: leader, at: " + millis + "ms}, pause: {node: 0, at: 100ms, lasts: 1ms}]}");
    }

    @Test
    void aTestFailsUnlessItsScenarioWaivesTheVerdict() {
        assertThatThrownBy(() -> Simulations.check(crashingTheLeaderAt(0, ""), 1))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("UNDECIDED", "\"crash leader at 0s\" never found a node in its role");
        assertThat(Simulations.check(crashingTheLeaderAt(0, "undecided: REPORT"), 1)
                        .faults())
                .anyMatch(fault -> !fault.hadEffect());
    }

    @Test
    void aPropertyOverTheSeedsOfOneScenarioFails() {
        assertThat(PropertyRun.of(Listed.class, capsules).failure().orElseThrow())
                .hasMessageContainingAll("UNDECIDED in", "\"crash leader at 0s\" never found a node in its role");
    }

    @Test
    void aPropertyThatGeneratesItsFaultsPasses() {
        assertThat(PropertyRun.of(Generated.class, capsules).failure()).isEmpty();
    }

    static final class Listed {
        @Property(tries = 5, seed = "1")
        void isSafe(@ForAll long seed) {
            Simulations.check(crashingTheLeaderAt(0, ""), seed);
        }
    }

    static final class Generated {
        @Property(tries = 5, seed = "1")
        void isSafe(@ForAll @IntRange(max = 4) int millis) {
            Simulations.check(crashingTheLeaderAt(millis, ""), 1);
        }
    }
}
