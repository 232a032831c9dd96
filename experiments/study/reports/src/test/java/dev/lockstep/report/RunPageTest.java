package dev.lockstep.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.page.Band;
import dev.lockstep.page.Banner;
import dev.lockstep.page.Block;
import dev.lockstep.page.Cell;
import dev.lockstep.page.Chart;
import dev.lockstep.page.Folded;
import dev.lockstep.page.Headlines;
import dev.lockstep.page.Multiples;
import dev.lockstep.page.Page;
import dev.lockstep.page.Point;
import dev.lockstep.page.Preformatted;
import dev.lockstep.page.Prose;
import dev.lockstep.page.Table;
import dev.lockstep.page.Tone;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.study.sweep.ExperimentTrials;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.threshold.Thresholds;
import dev.lockstep.views.OutcomePage;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunPageTest {

    /** Loses its quorum for good after two of four seconds. */
    private static final Scenario STALLED = Scenario.fromYaml("{protocol: raft, nodes: 2, clients: 1, duration: 4s,"
            + " workload: {closedLoop: {thinkTime: 50ms}}, faults: [crash: {node: 1, at: 2s}]}");

    private static final RunResult RESULT = Runner.run(STALLED, 1);

    @Test
    void theVerdictHeadlinesAndChartsPrecedeAllTables() {
        Page page = page(Thresholds.none());

        assertThat(opening(page).filter(block -> !(block instanceof Prose || block instanceof Folded)))
                .hasExactlyElementsOfTypes(Banner.class, Headlines.class, Multiples.class);
        assertThat(first(page, Headlines.class).items())
                .extracting(Headlines.Item::label)
                .containsExactly("throughput", "p50 latency", "p99 latency", "availability", "downtime");
        assertThat(page.sections().stream()
                        .flatMap(section -> section.blocks().stream())
                        .filter(Preformatted.class::isInstance))
                .extracting("language")
                .containsExactly("sh", "yaml");
    }

    @Test
    void theChartsShowAStallUntilTheEndOfTheRun() {
        List<Chart> charts = first(page(Thresholds.none()), Multiples.class).panels().stream()
                .map(Chart.class::cast)
                .toList();

        assertThat(charts.get(0).series().get(0).points()).endsWith(Point.of(4, 0));
        assertThat(charts.get(1).series().get(0).points()).endsWith(Point.of(4, Double.NaN));
        assertThat(charts).extracting(Chart::bands).containsOnly(List.of(new Band("crash node 1 at 2s", 2, 4)));
    }

    /** The first time is plotted by short intervals, and the second by seconds. */
    @ParameterizedTest
    @ValueSource(longs = {8, 25})
    void theChartsOfAStoppedRunEndWhereItEndedWithoutADrop(long seconds) {
        Scenario scenario =
                Scenario.fromYaml("{protocol: raft, nodes: 1, duration: 10h, workload: {openLoop: {rate: 500}}}");
        Run run = Runner.prepare(scenario, 1);
        RunResult result = run.execute(ProgressListener.atEveryPosition((nowNanos, _, _) -> {
            if (nowNanos > seconds * 1_000_000_000L) {
                run.observedSimulation().stop();
            }
        }));

        Page page = RunPage.of(scenario, result, Thresholds.none(), "");

        List<? extends Block> charts = first(page, Multiples.class).panels();
        Point last = ((Chart) charts.getFirst()).series().getFirst().points().getLast();
        assertThat(last.x()).isEqualTo(result.virtualSeconds());
        assertThat(last.y()).isBetween(300.0, 700.0);
        assertThat(((Chart) charts.getLast()).series().getFirst().points())
                .hasSizeGreaterThan(20)
                .allMatch(point -> point.x() <= result.virtualSeconds());
        assertThat(page.toString()).contains("was stopped early").doesNotContain("reproduce the fingerprint");
    }

    @Test
    void aCrossedThresholdIsTheFirstVerdict() {
        Thresholds thresholds =
                Thresholds.parse("threshold", List.of("latency.p50<1us", "latency.p50<1h"), MetricRegistry.common());
        thresholds.add(RESULT, "with seed 1");

        assertThat(first(page(thresholds), Banner.class)).isEqualTo(new Banner(Tone.BAD, "A THRESHOLD WAS CROSSED"));
    }

    @Test
    void aRunWithoutClientsOpensWithTheMetricsOfItsProtocolAndItsFaults() {
        Scenario swim = Scenario.fromYaml(
                "{protocol: swim, nodes: 4, clients: 0, duration: 30s, faults: [crash: {node: 1, at: 5s}]}");
        Page page = RunPage.of(swim, Runner.run(swim, 1), Thresholds.none(), "");

        assertThat(first(page, Headlines.class).items()).contains(new Headlines.Item("false positives", "0", ""));
        assertThat(first(page, Table.class).rows()).containsExactly(List.of(Cell.of("crash node 1 at 5s")));
    }

    @Test
    void trialsOpenWithTheirMeansAndTheChartsOfOneTrial() {
        ExperimentTrials trials = new ExperimentTrials(
                STALLED, Seeds.range(1, 2), List.of(RESULT, RESULT), Map.of("rounds", new double[] {1, 4}), Map.of());
        Page page = OutcomePage.of(trials.alone(Thresholds.none()), "");

        assertThat(first(page, Table.class).rows().get(0))
                .extracting(Cell::text)
                .containsExactly("rounds", "2 (0 to 22)", "1", "2.5", "4");
        assertThat(first(page, Multiples.class)).isEqualTo(first(page(Thresholds.none()), Multiples.class));
    }

    @Test
    void anExperimentOpensWithTheVerdictOnAllItsRuns() {
        RunLog oneFailed = RunLog.of(new CheckSummary(new CheckSummary.Counts(2, 1, 0, 0), List.of()));

        assertThat(Stream.of(
                        ExperimentReport.outcome(STALLED, null, oneFailed),
                        ExperimentReport.outcome(STALLED, new RunSummary(STALLED, RESULT, RunDetails.NONE), oneFailed)))
                .extracting(outcome -> first(OutcomePage.of(outcome, ""), Banner.class))
                .containsOnly(new Banner(Tone.BAD, "A CHECK FAILED in 1 of 3 runs"));
    }

    private static Page page(Thresholds thresholds) {
        return RunPage.of(STALLED, RESULT, thresholds, "lockstep run");
    }

    private static Stream<Block> opening(Page page) {
        return page.sections().get(0).blocks().stream();
    }

    private static <B extends Block> B first(Page page, Class<B> type) {
        return opening(page)
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElseThrow();
    }
}
