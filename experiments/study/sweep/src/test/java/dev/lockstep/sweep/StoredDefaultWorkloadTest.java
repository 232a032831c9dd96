package dev.lockstep.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.Rate;
import dev.lockstep.workload.Workloads;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class StoredDefaultWorkloadTest {
    static Stream<ScenarioTree> bases() {
        ScenarioTree file = ScenarioTree.parse("protocol: rumor");
        return Stream.of(file, ScenarioTree.of(file.bind()));
    }

    private static SweepPlan plan(ScenarioTree base) {
        return Sweep.of(base).axis("nodes", "5", "1000").plan();
    }

    private static List<Rate> rates(SweepPlan plan) {
        return plan.cells().stream()
                .map(cell -> ((OpenLoop) cell.scenario().workload()).rate())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("bases")
    void cellsShareTheLowestDefaultLoadAndTheirAssignmentsReproduceIt(ScenarioTree base, @TempDir Path directory) {
        SweepPlan plan = plan(base);
        SweepFolders.create(directory, plan).close();

        assertThat(rates(plan)).containsOnly(Rate.steady(50));
        assertThat(StoredSweep.read(directory)
                        .sharedRate(directory)
                        .orElseThrow()
                        .perSecond())
                .isEqualTo(50);
        for (Cell cell : plan.cells()) {
            assertThat(cell.scenario().notes()).singleElement().asString().contains("share", "nodes=1000: 50 ");
            assertThat(base.with(cell.standaloneAssignments()).bind()).isEqualTo(cell.scenario());
        }
    }

    @ParameterizedTest
    @CsvSource({"rumor, raft, 0.5", "raft, rumor, 0", "raft, pbft, 0.5"})
    void aStoredSweepOmitsAMixThatJavaHasNotSet(String from, String to, double readShare, @TempDir Path directory) {
        ScenarioTree base = ScenarioTree.asWritten(
                Scenario.builder(from).workload(Workloads.openLoop(50)).build());
        SweepPlan plan = Sweep.of(base).axis("protocol", from, to).plan();
        SweepFolders.create(directory, plan).close();
        StoredSweep stored = StoredSweep.read(directory);

        assertThat(((OpenLoop) plan.cells().get(1).scenario().workload())
                        .operations()
                        .readShare())
                .isEqualTo(readShare);
        assertThat(stored.wholePlan(directory).cells()).isEqualTo(plan.cells());
        assertThat(stored.scenario().at("/workload/openLoop/operations").has("readShare"))
                .isFalse();
    }

    @Test
    void armsShareTheLowestDefaultLoadUnlessTheySetOne() {
        SweepPlan plan = Sweep.of(ScenarioTree.parse("protocol: raft"))
                .arm("raft", ScenarioTree.parse("protocol: raft"))
                .arm("pbft", ScenarioTree.parse("{protocol: pbft, nodes: 100}"))
                .arm("set", ScenarioTree.parse("{protocol: raft, workload: {openLoop: {rate: 70}}}"))
                .seeds(Seeds.range(1, 2))
                .parallel(1)
                .prepare()
                .plan();

        assertThat(rates(plan)).containsExactly(Rate.steady(5), Rate.steady(5), Rate.steady(70));
    }

    @ParameterizedTest
    @MethodSource("bases")
    void aSweepResumesAndMergesWithItsDefaultLoad(ScenarioTree base, @TempDir Path directory) {
        SweepPlan plan = plan(base);
        SweepFolders.create(directory, plan).close();

        assertThat(SweepFolder.requireSame(directory, plan(base))).isEqualTo(directory);
        assertThat(StoredSweep.read(directory).wholePlan(directory).cells()).isEqualTo(plan.cells());
    }
}
