package dev.lockstep.study.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import dev.lockstep.metric.Metrics;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.page.Block;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.Form;
import dev.lockstep.page.HeatMap;
import dev.lockstep.page.Multiples;
import dev.lockstep.page.Page;
import dev.lockstep.page.Point;
import dev.lockstep.page.Scale;
import dev.lockstep.page.Section;
import dev.lockstep.page.Series;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Outcome;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.CellResult;
import dev.lockstep.sweep.Design;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Sweep;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.views.chart.TableCharts;
import dev.lockstep.views.page.PageFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The charts on the page of a sweep or comparison. */
class CellChartsTest {

    private static final Metric METRIC = Metrics.LATENCY_P99;
    private static final ScenarioTree BASE =
            ScenarioTree.parse("{protocol: raft, nodes: 4, clients: 0, duration: 1ms}");

    @Test
    void aGridHasOneChartWithALineForEachCombinationOfTheOtherParameters() {
        Chart chart = chart(grid("nodes=16,4,7", "protocol=raft,pbft", "network.loss=0,0.01"), cell -> exactly(cell));

        assertThat(chart.x().scale()).isEqualTo(Scale.LINEAR);
        assertThat(chart.x().categories()).containsExactly("4.0", "7.0", "16.0");
        assertThat(chart.series())
                .map(Series::name)
                .containsExactly(
                        "raft, network loss=0",
                        "raft, network loss=0.01",
                        "pbft, network loss=0",
                        "pbft, network loss=0.01");
        assertThat(chart.series().get(0).points())
                .map(point -> List.of(point.x(), point.y()))
                .containsExactly(List.of(4.0, 4.0), List.of(7.0, 8.0), List.of(16.0, 0.0));
    }

    @Test
    void armsAreLinesToo() {
        Sweep arms = grid("nodes=4,7").arm("raft", BASE).arm("pbft", BASE.with(List.of("protocol=pbft")));

        assertThat(chart(arms, CellChartsTest::mean).series()).map(Series::name).containsExactly("raft", "pbft");
    }

    @Test
    void marksReachTheDataOfAChart(@TempDir Path directory) {
        List<Block> charts = charts(
                grid("nodes=3,5,7"),
                List.of(
                        mean(0),
                        mean(1).marked(null, Estimate.Unreliable.CLIFF),
                        mean(2).marked(Estimate.Bound.LOWER, null))::get);
        Page page = new Page("Marks", "", List.of(new Section("Chart", charts)));
        PageFile.write(page, directory.resolve("page.md"));
        PageFile.write(page, directory.resolve("page.html"));

        assertThat(directory.resolve("page.md"))
                .content()
                .contains("| 3 | 10 (9 to 11) |", "| 5 | 11 (10 to 12) (unreliable) |", "| 7 | above 12 |");
        assertThat(directory.resolve("page.html")).content().contains("\"lowerBounds\":[2]", "\"unreliable\":[1]");
    }

    @Test
    void tooManyLinesBecomeAHeatMapThatMarksItsLowerBounds() {
        Sweep grid = grid("nodes=3,5", "network.loss=0..0.12 step 0.01");

        assertThat(charts(grid, cell -> mean(cell).marked(cell == 0 ? Estimate.Bound.LOWER : null, null)))
                .singleElement()
                .isInstanceOfSatisfying(HeatMap.class, map -> {
                    assertThat(map.lowerBounds()).containsExactly(List.of(0, 0));
                    assertThat(map.values()).hasSize(13);
                    assertThat(map.values().get(0)).containsExactly(10.0, 23.0);
                });
    }

    @Test
    void quadraticGrowthHasLinearAxes() {
        Chart chart = chart(grid("nodes=4,7,10,13"), cell -> exactly(2 * Math.pow(4 + 3 * cell, 2)));

        assertThat(List.of(chart.x().scale(), chart.y().scale())).containsOnly(Scale.LINEAR);
    }

    @Test
    void allPanelsHaveTheScaleThatSuitsTheirValuesTogether() {
        Sweep grid = grid("network.loss=0,0.1,0.2", "duration=1ms,2ms,3ms", "nodes=3,5");

        assertThat(charts(grid, cell -> exactly(cell == 0 ? 1_000 : cell)))
                .singleElement()
                .isInstanceOfSatisfying(
                        Multiples.class,
                        panels -> assertThat(panels.panels())
                                .hasSize(2)
                                .allMatch(panel -> ((Chart) panel).y().scale() == Scale.LOGARITHMIC));
    }

    @Test
    void aCellWithoutAValueInterruptsItsLine() {
        assertThat(chart(grid("nodes=3,5,7"), cell -> cell == 1 ? null : mean(cell))
                        .series()
                        .get(0)
                        .points())
                .map(Point::y)
                .containsExactly(10.0, Double.NaN, 12.0);
    }

    @Test
    void valuesWithMixedUnitsAreNumbersInTheSmallest() {
        Chart chart = chart(grid("duration=10ms,1s,3s"), CellChartsTest::mean);

        assertThat(chart.x()).isEqualTo(ChartAxis.logarithmic("duration", "ms").withTicks(List.of(10, 1_000, 3_000)));
        assertThat(chart.series().get(0).points()).map(Point::x).containsExactly(10.0, 1_000.0, 3_000.0);
    }

    @Test
    void tinyAndHugeValuesOfAParameterAreNumbers() {
        assertThat(chart(grid("costs.sendByteNanos=1e-9,200000"), CellChartsTest::mean)
                        .series()
                        .get(0)
                        .points())
                .map(Point::x)
                .containsExactly(1e-9, 2e5);
    }

    @Test
    void aSampleHasAScatterPlotOfEveryCellWithItsMarkForEachParameter() {
        Sweep sample = grid("nodes=3..4", "network.loss=0..0.1").design(new Design(Design.Kind.SOBOL, 5, 1));

        assertThat(charts(sample, cell -> mean(cell).marked(cell == 0 ? Estimate.Bound.LOWER : null, null)))
                .singleElement()
                .isInstanceOfSatisfying(
                        Multiples.class,
                        panels -> assertThat(panels.panels()).hasSize(2).allSatisfy(panel -> {
                            assertThat(((Chart) panel).series())
                                    .map(Series::form)
                                    .containsExactly(Form.POINTS, Form.LOWER_BOUNDS);
                            assertThat(((Chart) panel).series().get(0).points()).hasSize(5);
                        }));
    }

    private static Sweep grid(String... parameters) {
        Sweep sweep = Sweep.of(BASE);
        List.of(parameters).forEach(sweep::parameter);
        return sweep;
    }

    private static Estimate exactly(double mean) {
        return new Estimate(2, mean, 0.0, 0.0);
    }

    private static Estimate mean(int cell) {
        return new Estimate(2, 10 + cell, 1.0, 1.0);
    }

    private static Chart chart(Sweep grid, IntFunction<@Nullable Estimate> means) {
        return (Chart) Iterables.getOnlyElement(charts(grid, means));
    }

    private static List<Block> charts(Sweep grid, IntFunction<@Nullable Estimate> means) {
        SweepPlan plan = grid.plan();
        List<CellResult> cells = plan.cells().stream()
                .map(cell -> passed(
                        cell,
                        2,
                        Optional.ofNullable(means.apply(cell.index()))
                                .map(mean -> Map.of(METRIC.name(), mean))
                                .orElse(Map.of())))
                .toList();
        SweepResult sweep = new SweepResult(
                plan,
                plan.runs(),
                cells,
                0,
                List.of(),
                "",
                0,
                0,
                List.of(),
                0,
                new CheckSummary(new CheckSummary.Counts(plan.runs(), 0, 0, 0), List.of()),
                RuntimeRevision.LATEST);
        Outcome outcome = new Outcome("");
        new CellTable(sweep, List.of(METRIC), RunLog.of(sweep)).addTo(outcome, true);
        return TableCharts.of(outcome.tables().get(0));
    }

    private static CellResult passed(Cell cell, long runs, Map<String, Estimate> measures) {
        return new CellResult(cell, runs, 0, measures, 0, Maps.transformValues(measures, Estimate::runs));
    }
}
