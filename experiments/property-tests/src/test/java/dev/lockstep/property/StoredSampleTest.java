package dev.lockstep.property;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import dev.lockstep.explore.generate.StepType;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Predicate;
import net.jqwik.api.AfterFailureMode;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.domains.Domain;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class StoredSampleTest {

    /** The fingerprint of the third try in release 72a7814, which stored it as a failure. */
    private static final String STORED_RUN = "61f80ad2e95ae307";

    private static final String REPEATING = "repeating with runtimeRevision=5";

    @TempDir
    private Path directory;

    @Simulated(scenario = "src/test/resources/etcd.yaml")
    private interface Etcd {}

    @Simulated(scenario = "src/test/resources/etcd.yaml", set = "runtimeRevision=5")
    private interface PinnedEtcd {}

    @Simulated(protocol = "raft", set = "flowControl=true")
    private interface FlowControlled {}

    /** The database identifies the property by these names. */
    @Domain(LockstepDomain.class)
    static class OneBadRun {

        private static Predicate<Scenario> isBad = scenario -> false;

        @Property(
                seed = "1",
                tries = 5,
                edgeCases = EdgeCasesMode.NONE,
                shrinking = ShrinkingMode.OFF,
                afterFailure = AfterFailureMode.SAMPLE_ONLY)
        void isAvoided(@ForAll @Simulated(protocol = "raft") Scenario scenario) {
            assertThat(isBad.test(scenario)).as("a bad run").isFalse();
        }
    }

    @Test
    void aSampleOfThePreviousReleaseFailsUntilItsBugIsFixed() throws IOException {
        Files.write(database(), Resources.toByteArray(Resources.getResource("released/jqwik-database-72a7814")));

        for (int build = 0; build < 2; build++) {
            PropertyRun run =
                    run(scenario -> Runner.run(scenario, 1).fingerprint().equals(STORED_RUN));

            assertThat(run.failure().orElseThrow()).hasMessageContaining("a bad run");
            assertThat(run.printed()).contains("@Property(seed = \"1\") with runtimeRevision=5");
        }
        PropertyRun fixed = run(scenario -> false);

        assertThat(fixed.failure()).isEmpty();
        assertThat(fixed.printed()).contains(REPEATING);
        assertThat(run(scenario -> false).printed()).doesNotContain(REPEATING);
    }

    @Test
    void aSampleWithoutAReportIsAlsoRepeatedInTheRevisionsAfterTheOldest() throws IOException {
        Files.write(database(), Resources.toByteArray(Resources.getResource("released/jqwik-database-72a7814")));

        PropertyRun run = run(scenario -> scenario.effectiveRevision() == 6);

        assertThat(run.failure()).isPresent();
        assertThat(run.printed()).contains("with runtimeRevision=6").doesNotContain(REPEATING);
    }

    @Test
    void aSampleOfThisReleaseIsNotRepeatedInAnEarlierRevision() {
        assertThat(run(scenario -> true).failure()).isPresent();

        assertThat(run(scenario -> scenario.runtimeRevision() != null).failure())
                .isEmpty();
    }

    @Test
    void theStepsOfAPreloadedReplicaHaveTheirReleasedTypes() {
        Scenario preloaded = Scenario.fromYaml(
                "{protocol: pbft, runtimeRevision: 5, preload: {size: 1kB}, workload: {openLoop: {rate: 1}}, duration: 2s}");

        assertThat(PilotRuns.stepCounts(random -> preloaded).keySet())
                .extracting(StepType::name)
                .contains("Boolean")
                .doesNotContain("Preloaded");
    }

    @Test
    void anEarlierRevisionAlsoSelectsThePresetOfAFile() {
        assertThat(ScenarioSpace.inRevision(Etcd.class.getAnnotation(Simulated.class), 5)
                        .orElseThrow()
                        .simplest())
                .isEqualTo(ScenarioSpace.of(PinnedEtcd.class.getAnnotation(Simulated.class))
                        .simplest());
    }

    @Test
    void aRevisionThatRejectsTheScenarioIsNotRepeated() {
        assertThat(ScenarioSpace.inRevision(FlowControlled.class.getAnnotation(Simulated.class), 4))
                .isEmpty();
        assertThat(ScenarioSpace.inRevision(FlowControlled.class.getAnnotation(Simulated.class), 5))
                .isPresent();
    }

    private PropertyRun run(Predicate<Scenario> isBad) {
        OneBadRun.isBad = isBad;
        return PropertyRun.of(
                OneBadRun.class, directory, Map.of("jqwik.database", database().toString()));
    }

    private Path database() {
        return directory.resolve("jqwik-database");
    }
}
