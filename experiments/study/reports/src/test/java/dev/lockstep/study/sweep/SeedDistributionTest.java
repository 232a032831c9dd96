package dev.lockstep.study.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.experiment.Experiment;
import dev.lockstep.metric.Metrics;
import dev.lockstep.page.Block;
import dev.lockstep.page.Chart;
import dev.lockstep.page.Point;
import dev.lockstep.page.Prose;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame;
import dev.lockstep.results.NamedTable;
import dev.lockstep.results.Outcome;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.Sweep;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.threshold.Thresholds;
import dev.lockstep.views.OutcomePage;
import dev.lockstep.views.chart.TableCharts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeedDistributionTest {

    private static final Scenario RAFT = Scenario.fromYaml("{protocol: raft, nodes: 3, clients: 1, duration: 1500ms}");
    private static final String HEADING = "Cumulative distribution over 5 seeds";

    @TempDir
    Path directory;

    @Test
    void aCurveRisesByOneRunAtEachValue() {
        List<Block> blocks = charts(run -> Measured.of(50 - 10 * run));

        assertThat(blocks).hasSize(1);
        assertThat(((Chart) blocks.get(0)).series().get(0).points())
                .containsSubsequence(Point.of(10, 0.2), Point.of(30, 0.6), Point.of(50, 1));
    }

    @Test
    void theAxisEnclosesTheValuesAndNeedNotStartAtZero() {
        Chart chart = (Chart) charts(run -> Measured.of(991 + 4 * run)).get(0);

        assertThat(chart.x().categories()).containsExactly("990.0", "995.0", "1000.0", "1005.0", "1010.0");
    }

    @Test
    void lowerBoundsAndAbsentValuesKeepTheCurveBelowOne() {
        List<Block> blocks = charts(run -> run == 0 ? null : Measured.of(run).withLowerBound(run == 1));

        assertThat(((Chart) blocks.get(0)).series().get(0).points()).endsWith(Point.of(4, 0.6));
        assertThat(blocks.get(1).toString()).contains("lower bound in 1 of 5 runs", "no value in 1 of 5 runs");
    }

    @Test
    void aMetricWithoutADistributionIsASentence() {
        assertThat(charts(run -> Measured.of(3)))
                .endsWith(new Prose("No chart of p99 latency (ms): every value is 3."));
        assertThat(charts(run -> Measured.of(run).withLowerBound(true)))
                .endsWith(new Prose("No chart of p99 latency (ms): every run has no value, or only a lower bound."));
    }

    @Test
    void aPartOfTheSeedsIsNamedAndAFewHaveNoChart() {
        List<String> headings = new ArrayList<>();
        for (int kept : List.of(5, 4)) {
            SeedTables seeds = new SeedTables(kept);
            SweepResult result = Sweep.of(ScenarioTree.of(RAFT)).seeds(1, 6).run(seeds::add);
            Outcome outcome = new Outcome("");
            seeds.addTo(outcome, new CellTable(result, List.of(Metrics.MESSAGES), RunLog.of(result)), result);
            outcome.figures().forEach(figure -> headings.add(figure.heading()));
            assertThat(outcome.tables().get(0).frame().metrics())
                    .map(Metric::name)
                    .as("a part of the seeds has no median")
                    .contains("mean", "min", "max")
                    .doesNotContain("p50");
        }

        assertThat(headings).containsExactly("Cumulative distribution over the first 5 of 6 seeds");
    }

    @Test
    void thePageOfTrialsHasTheDistribution() {
        List<RunResult> results = IntStream.rangeClosed(1, 5)
                .mapToObj(seed -> Runner.run(RAFT, seed))
                .toList();
        ExperimentTrials trials = new ExperimentTrials(RAFT, Seeds.range(1, 5), results, Map.of(), Map.of());

        assertThat(OutcomePage.of(trials.alone(Thresholds.none()), "").toString())
                .contains(HEADING, "fraction of runs");
    }

    @Test
    void thePageOfASweepHasTheDistributionOnlyIfThereIsOneCell() {
        Experiment.of(RAFT).seeds(1, 5).run().report(directory.resolve("one.md"));
        Experiment.of(RAFT).vary("nodes", 1, 3).seeds(1, 5).run().report(directory.resolve("two.md"));

        assertThat(directory.resolve("one.md")).content().contains(HEADING, "fraction of runs");
        assertThat(directory.resolve("two.md")).content().doesNotContain("Cumulative distribution");
    }

    private static List<Block> charts(IntFunction<@Nullable Measured> value) {
        Frame runs = Frame.rowsOf(List.of(0, 1, 2, 3, 4))
                .label(Frame.SEED, run -> run)
                .number(Metrics.LATENCY_P99, value::apply)
                .build();
        return TableCharts.of(
                new Outcome("").figure("", runs).draw(NamedTable.Kind.DISTRIBUTION, null, Metrics.LATENCY_P99.name()));
    }
}
