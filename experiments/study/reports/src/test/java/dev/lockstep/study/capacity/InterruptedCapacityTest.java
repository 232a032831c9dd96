package dev.lockstep.study.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.results.Frame;
import dev.lockstep.results.Outcome;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.saturation.Bracket;
import dev.lockstep.saturation.CellCapacity;
import dev.lockstep.saturation.Saturation;
import dev.lockstep.saturation.SaturationPlan;
import dev.lockstep.saturation.SeedSaturation;
import dev.lockstep.scenario.Conclusion;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.Sweep;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.views.OutcomePage;
import dev.lockstep.views.OutcomeText;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class InterruptedCapacityTest {
    @Test
    void anInterruptedGridKeepsItsFinishedCellsAndMarksTheOthers() {
        SweepPlan grid = Sweep.of(ScenarioTree.parse("protocol: raft"))
                .axis(Axis.parse("nodes=3,5"))
                .prepare()
                .plan();
        Cell second = grid.cells().get(1);
        SaturationPlan plan = new SaturationPlan(second.scenario(), grid.seeds(), List.of("failed<1%"), 0.02, 1e6);
        Saturation found =
                new Saturation(plan, List.of(new SeedSaturation(1, 1e6, null, List.of(), 9)), null, List.of());

        Outcome outcome = new CapacityReport(
                        grid, plan, List.of(new CellCapacity(second, found)), new RunLog(grid.cells()))
                .interrupted(List.of());

        assertThat(outcome.status()).isEqualTo(Conclusion.INTERRUPTED);
        assertThat(OutcomePage.of(outcome, "").toString()).contains("interrupted: 1 of 2 cells", "above 1,000,000");
        Frame table = outcome.savedTable();
        assertThat(table.problems()).contains("interrupted: 1 of 2 cells");
        assertThat(table.rows()).extracting(Frame.Row::verdict).containsExactly("interrupted", "");
        assertThat(table.rows().get(0).values()).containsOnlyNulls();
        assertThat(outcome.table(List.of()).rows())
                .filteredOn(row -> row.labels().equals(List.of("5", "1")))
                .extracting(row -> row.values().get(0))
                .containsExactly(Measured.of(1e6).withLowerBound(true));
    }

    @Test
    void anInterruptedSearchPrintsItsBracketAndNoCapacity() {
        SaturationPlan plan = new SaturationPlan(
                Scenario.fromYaml("protocol: raft"),
                SaturationPlan.DEFAULT_SEEDS,
                List.of("latency.p99<1s"),
                0.02,
                1e6);
        SweepPlan grid =
                Sweep.of(ScenarioTree.parse("protocol: raft")).prepare().plan();
        Outcome outcome = new CapacityReport(grid, plan, List.of(), new RunLog(grid.cells()))
                .interrupted(List.of(new Bracket(new SeedSaturation(1, 2_000.0, 4_000.0, plan.bounds(), 3), true)));
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        OutcomeText.print(outcome, new PrintStream(text, true, StandardCharsets.UTF_8));
        assertThat(outcome.status()).isEqualTo(Conclusion.INTERRUPTED);
        assertThat(text.toString(StandardCharsets.UTF_8))
                .containsPattern("1 +2,000 +4,000 +3 +latency.p99<1s +interrupted +short runs, not confirmed")
                .doesNotContain("capacity");
    }
}
