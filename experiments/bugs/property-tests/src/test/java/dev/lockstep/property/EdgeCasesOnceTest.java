package dev.lockstep.property;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.Scenario;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.jqwik.api.AfterFailureMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.domains.Domain;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses jqwik's engine, because it requests a new generator in every try. */
@Tag("ci")
class EdgeCasesOnceTest {

    private static final List<Scenario> TRIED = new ArrayList<>();
    private static final List<Scenario> BAD = new ArrayList<>();

    private final List<Scenario> edges = ScenarioSpace.of(Echo.class.getAnnotation(Simulated.class))
            .scenarios()
            .edges();

    @TempDir
    private Path directory;

    @Simulated(protocol = "echo")
    private interface Echo {}

    @Domain(LockstepDomain.class)
    static class Collecting {

        @Property(seed = "1", tries = 30, shrinking = ShrinkingMode.OFF, afterFailure = AfterFailureMode.SAMPLE_FIRST)
        void avoidsBadRuns(@ForAll @Simulated(protocol = "echo") Scenario scenario, @ForAll long seed) {
            TRIED.add(scenario);
            assertThat(BAD.contains(scenario)).as("a bad run").isFalse();
        }
    }

    @Test
    void aStoredEdgeCaseIsTriedFirstAndThenEachIsTriedOnce() {
        Scenario powerFailure = edges.get(1);

        assertThat(run(List.of(powerFailure), "MIXIN").failure()).isPresent();
        assertThat(TRIED).hasSize(10).endsWith(powerFailure);

        assertThat(run(List.of(powerFailure), "MIXIN").failure()).isPresent();
        assertThat(TRIED).containsExactly(powerFailure);

        assertThat(run(List.of(), "MIXIN").failure()).isEmpty();
        assertThat(TRIED).startsWith(powerFailure);
        assertThat(TRIED.subList(1, TRIED.size())).filteredOn(edges::contains).isEqualTo(edges);
    }

    @Test
    void edgeCasesThatTheConfigurationDisablesAreNotGenerated() {
        assertThat(run(edges, "NONE").failure()).isEmpty();
        assertThat(TRIED).hasSize(30);
    }

    private PropertyRun run(List<Scenario> bad, String edgeCases) {
        TRIED.clear();
        BAD.clear();
        BAD.addAll(bad);
        return PropertyRun.of(
                Collecting.class,
                directory,
                Map.of(
                        "jqwik.database",
                        directory.resolve("database").toString(),
                        "jqwik.edgecases.default",
                        edgeCases));
    }
}
