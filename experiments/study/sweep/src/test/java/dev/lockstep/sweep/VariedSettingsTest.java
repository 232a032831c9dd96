package dev.lockstep.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.scenario.ScenarioBuilder;
import dev.lockstep.scenario.ScenarioTree;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VariedSettingsTest {
    private static final String OF_PBFT = "options.batching.maxRequests";
    private static final ScenarioTree SHORT =
            ScenarioTree.parse("{protocol: raft, nodes: 4, duration: 1100ms, workload: {openLoop: {rate: 20}}}");

    @Tag("ci")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {protocol: raft}                                              | groups   | 1 | 3
            {preset: etcd}                                                | groups   | 1 | 3
            {protocol: pbft, nodes: 13}                                   | workload.openLoop.operations.readShare | 0 | 1
            {protocol: pbft, workload: {phases: [{openLoop: {stop: 9s}}]}} | nodes    | 4 | 13
            {protocol: raft, workload: {closedLoop: {}}}                  | protocol | raft | broadcast
            """)
    void aFileAndAScenarioGiveTheSameCellsWhichResumeAndMerge(
            String yaml, String path, String first, String second, @TempDir Path root) {
        ScenarioTree file = ScenarioTree.parse(yaml);
        List<Cell> expected = Sweep.of(file).axis(path, first, second).plan().cells();

        for (ScenarioTree base : List.of(file, ScenarioTree.of(file.bind()))) {
            Path directory = root.resolve(base.equals(file) ? "file" : "scenario");
            SweepPlan plan = Sweep.of(base).axis(path, first, second).plan();
            SweepFolders.create(directory, plan).close();
            SweepPlan resumed = Sweep.of(StoredSweep.resumedBase(directory, base))
                    .axis(path, first, second)
                    .plan();

            assertThat(plan.cells()).isEqualTo(expected);
            assertThat(resumed.cells()).isEqualTo(expected);
            assertThat(SweepFolder.requireSame(directory, resumed)).isEqualTo(directory);
            assertThat(StoredSweep.read(directory).wholePlan(directory).cells()).isEqualTo(expected);
            expected.forEach(cell ->
                    assertThat(base.with(cell.standaloneAssignments()).bind()).isEqualTo(cell.scenario()));
        }
    }

    @Test
    void aProtocolWithoutAVariedOptionIsSimulatedOnce() {
        List<SweepRun> runs = new ArrayList<>();
        SweepResult result = Sweep.of(SHORT)
                .axis("protocol", "raft", "pbft")
                .axis(OF_PBFT, "1", "8")
                .seeds(Seeds.range(1, 1))
                .parallel(1)
                .prepare()
                .run(runs::add);

        assertThat(result.cells()).hasSize(4);
        assertThat(runs).extracting(run -> run.cell().index()).containsExactly(0, 1, 2, 3);
        assertThat(runs.get(1).result()).isSameAs(runs.get(0).result());
        assertThat(runs.get(1).cell().scenario().notes()).anyMatch(note -> note.contains(OF_PBFT));
        assertThat(runs.get(3).cell().scenario().options())
                .isNotEqualTo(runs.get(2).cell().scenario().options());
        assertThat(runs.get(3).result()).isNotSameAs(runs.get(2).result());
    }

    @Test
    void theOtherProtocolMayComeFromAFunctionAnArmOrAVariant() {
        Axis option = new Axis(OF_PBFT, List.of("1", "8"));
        Map<String, UnaryOperator<ScenarioBuilder>> systems =
                Map.of("raft", same -> same, "pbft", builder -> builder.set("protocol", "pbft"));
        List<Sweep> grids = List.of(
                Sweep.of(SHORT).axis(new ComputedAxis("system", systems)),
                Sweep.of(SHORT).arm("pbft", SHORT.with(List.of("protocol=pbft"))),
                Sweep.of(SHORT)
                        .variant(new Variant("same", List.of()))
                        .variant(new Variant("other", List.of("protocol=pbft"))));

        for (Sweep grid : grids) {
            List<Cell> cells = grid.axis(option)
                    .arm("raft", SHORT)
                    .seeds(Seeds.range(1, 2))
                    .parallel(1)
                    .prepare()
                    .plan()
                    .cells();

            assertThat(cells.stream().map(Cell::scenarioHash).distinct()).hasSize(3);
        }
    }

    @Test
    void anOptionOfNoProtocolIsRejectedWithTheNearestName() {
        assertThatThrownBy(() -> Sweep.of(SHORT)
                        .axis("protocol", "raft", "pbft")
                        .axis("options.batching.maxRequest", "1", "8")
                        .plan())
                .hasMessageContaining("did you mean " + OF_PBFT + "?");
    }
}
