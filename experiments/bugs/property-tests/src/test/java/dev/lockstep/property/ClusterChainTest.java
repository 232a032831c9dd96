package dev.lockstep.property;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cluster.TestCluster;
import dev.lockstep.scenario.Scenario;
import java.nio.file.Path;
import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.state.ActionChain;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterChainTest {

    @TempDir
    Path diagrams;

    @Tag("ci")
    @Test
    void correctGroupsOfPbftPassAndTheirChecksAreReported() {
        PropertyRun run = PropertyRun.of(Correct.class, diagrams);
        assertThat(run.failure()).isEmpty();
        assertThat(run.printed()).containsPattern("passed +linearizability");
    }

    @Tag("ci")
    @Test
    void aViolatedInvariantShrinksToAFewSteps() {
        PropertyRun run = PropertyRun.of(Hasty.class, diagrams);
        assertThat(run.failure().orElseThrow()).hasMessageContaining("violation of stored-stays");
        assertThat(steps(run)).hasSizeBetween(2, 3).anyMatch(step -> step.contains("DiskFate."));
        assertThat(run.printed()).doesNotContain("UNDECIDED");
        assertThat(run.linesInMaven()).isLessThanOrEqualTo(40);
        assertThat(diagrams.resolve("Hasty.isSafe/seed-1.html")).isNotEmptyFile();
    }

    @Tag("ci")
    @Test
    void aStaleReadIsFoundAtTheEndOfTheChainAndShrinks() {
        PropertyRun run = PropertyRun.of(StaleReads.class, diagrams);
        assertThat(run.failure().orElseThrow()).hasMessageContaining("violation of linearizability");
        assertThat(steps(run)).hasSizeBetween(2, 4);
    }

    private static List<String> steps(PropertyRun run) {
        return run.lines().stream()
                .dropWhile(line -> !line.startsWith("steps "))
                .takeWhile(line -> line.endsWith(";"))
                .toList();
    }

    static class Correct {

        @Property(tries = 10, seed = "1")
        void isSafe(@ForAll("chains") ActionChain<TestCluster> chain) {
            chain.run();
        }

        @Provide
        Arbitrary<ActionChain<TestCluster>> chains() {
            return ClusterActions.of(Scenario.builder("pbft")
                            .nodes(8)
                            .clients(2)
                            .groups(2)
                            .build())
                    .chains();
        }
    }

    static class Hasty {

        @Property(tries = 100, seed = "1", shrinking = ShrinkingMode.FULL)
        void isSafe(@ForAll("chains") ActionChain<TestCluster> chain) {
            chain.run();
        }

        @Provide
        Arbitrary<ActionChain<TestCluster>> chains() {
            return ClusterActions.of(Scenario.builder("raft-hasty").nodes(3).build())
                    .chains();
        }
    }

    static class StaleReads {

        @Property(tries = 100, seed = "1", shrinking = ShrinkingMode.FULL)
        void isSafe(@ForAll("chains") ActionChain<TestCluster> chain) {
            chain.run();
        }

        @Provide
        Arbitrary<ActionChain<TestCluster>> chains() {
            return ClusterActions.of(
                            Scenario.fromYaml("{protocol: anti-entropy, nodes: 3, checks: {linearizability: true}}"))
                    .chains();
        }
    }
}
