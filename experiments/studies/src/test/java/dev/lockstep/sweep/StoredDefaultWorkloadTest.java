package dev.lockstep.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.ScenarioTree;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class StoredDefaultWorkloadTest {
    static Stream<ScenarioTree> bases() {
        ScenarioTree file = ScenarioTree.parse("protocol: rumor");
        return Stream.of(file, ScenarioTree.of(file.bind()));
    }

    private static SweepPlan plan(ScenarioTree base) {
        return Sweep.of(base).axis("nodes", "5", "1000").plan();
    }

    @ParameterizedTest
    @MethodSource("bases")
    void aSweepResumesAndMergesWithTheWorkloadsThatItBeganWith(ScenarioTree base, @TempDir Path root) {
        List<SweepPlan> plans = List.of(plan(base), plan(base.withFixedWorkload()));
        assertThat(plans.get(0).cells()).isNotEqualTo(plans.get(1).cells());

        for (SweepPlan begun : plans) {
            Path directory = root.resolve("sweep-" + plans.indexOf(begun));
            SweepFolder.create(directory, begun).close();
            SweepPlan resumed = plan(StoredSweep.resumedBase(directory, base));

            assertThat(SweepFolder.requireSame(directory, resumed)).isEqualTo(directory);
            assertThat(resumed.cells()).isEqualTo(begun.cells());
            assertThat(StoredSweep.read(directory).wholePlan(directory).cells()).isEqualTo(begun.cells());
        }
    }
}
