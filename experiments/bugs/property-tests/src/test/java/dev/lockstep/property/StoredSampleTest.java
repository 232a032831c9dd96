package dev.lockstep.property;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import dev.lockstep.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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

    @TempDir
    private Path directory;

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
    void theDatabaseOfAnEarlierReleaseGivesTriesOfTheCurrentRevision() throws IOException {
        Files.write(database(), Resources.toByteArray(Resources.getResource("released/jqwik-database-72a7814")));

        assertThat(run(scenario -> scenario.runtimeRevision() == null).failure().orElseThrow())
                .hasMessageContaining("a bad run");
    }

    @Test
    void aStoredSampleFailsUntilItsBugIsFixed() {
        List<Scenario> tried = new ArrayList<>();
        assertThat(run(scenario -> tried.add(scenario) && tried.size() == 3).failure())
                .isPresent();
        Scenario stored = tried.get(2);
        tried.clear();

        assertThat(run(scenario -> tried.add(scenario) && scenario.equals(stored))
                        .failure())
                .isPresent();
        assertThat(tried).as("the tries of the next build").containsOnly(stored);
        assertThat(run(scenario -> false).failure()).isEmpty();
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
