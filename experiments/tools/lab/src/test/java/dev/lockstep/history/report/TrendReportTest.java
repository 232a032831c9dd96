package dev.lockstep.history.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.history.Period;
import dev.lockstep.history.Trend;
import dev.lockstep.history.TrendAlert;
import dev.lockstep.history.TrendPoint;
import dev.lockstep.history.report.TrendGate.FailOn;
import dev.lockstep.metric.Metrics;
import dev.lockstep.page.Chart;
import dev.lockstep.page.Page;
import dev.lockstep.page.Point;
import dev.lockstep.page.Prose;
import dev.lockstep.page.Series;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.Summary;
import dev.lockstep.scenario.Conclusion;
import dev.lockstep.views.OutcomeJson;
import dev.lockstep.views.OutcomePage;
import dev.lockstep.views.OutcomeText;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TrendReportTest {

    private static final String P99 = "latencyP99Millis";

    private static TrendPoint point(String day, Map<String, Double> means) {
        return new TrendPoint(day, 1, 0, means, Map.of(), Map.of(), null, false);
    }

    private static Page page(List<TrendPoint> points, TrendAlert... alerts) {
        Trend trend = new Trend("lan", new TreeMap<>(), "virtual", points, List.of(alerts), List.of());
        return OutcomePage.of(TrendReport.of(List.of(trend), List.of(Metrics.LATENCY_P99), Period.DAY, 30), "");
    }

    @Test
    void percentilesAreLinesWithGapsAndAlertsAreMarked() {
        Map<String, Double> means = Map.of(
                "latencyP50Millis", 1.0, "latencyP90Millis", 2.0, "latencyP99Millis", 3.0, "latencyP999Millis", 4.0);
        Page page = page(
                List.of(point("2026-01-01", means), point("2026-01-02", Map.of()), point("2026-01-03", means)),
                new TrendAlert(TrendAlert.Rule.MISSING, "2026-01-02", "latencyP99Millis", 0, 1));

        Chart chart = (Chart) page.sections().get(1).blocks().get(0);

        assertThat(chart.series()).extracting(Series::name).containsExactly("p50", "p90", "p99", "p99.9", "alert");
        assertThat(chart.series().get(2).points()).extracting(Point::y).containsExactly(3.0, Double.NaN, 3.0);
        assertThat(chart.series().get(4).points()).containsExactly(Point.of(1, 4));
    }

    @Test
    void aTrendWithoutLatencyHasNoChart() {
        assertThat(page(List.of(point("2026-01-01", Map.of())))
                        .sections()
                        .get(1)
                        .blocks())
                .noneMatch(Chart.class::isInstance);
    }

    @Test
    void aMetricThatSomeRunsLackHasNoNumberInAnyView() {
        Outcome outcome = TrendReport.of(List.of(after(partial(0))), List.of(Metrics.LATENCY_P99), Period.DAY, 30);

        assertThat(Summary.linesOf(out -> OutcomeText.print(outcome, out)))
                .anyMatch(line -> line.matches(" *2026-01-02 +10 +0 +– \\(9 of 10 runs\\) *"));
        assertThat(LockstepMapper.json()
                        .toTree(OutcomeJson.of(outcome))
                        .at("/tables/lan/rows/1/values/" + P99)
                        .asString(""))
                .isEqualTo("– (9 of 10 runs)");
    }

    @Test
    void aGatePassesOnlyIfTheLatestPeriodHasTheMeansOfItsRules() {
        assertThat(status(FailOn.WORSE, point("2026-01-02", Map.of(P99, 1.0)))).isEqualTo(Conclusion.PASSED);
        assertThat(status(FailOn.WORSE, partial(0))).isEqualTo(Conclusion.UNDECIDED);
        assertThat(status(FailOn.ERRORS, partial(0))).isEqualTo(Conclusion.PASSED);
        assertThat(List.of(FailOn.values()))
                .allSatisfy(rule -> assertThat(status(rule, partial(1))).isEqualTo(Conclusion.UNDECIDED));
    }

    private static Conclusion status(FailOn rule, TrendPoint latest) {
        Outcome outcome = new Outcome("");
        new TrendGate(List.of(rule), List.of(P99), false).judge(List.of(after(latest)), true, outcome);
        return outcome.status();
    }

    private static TrendPoint partial(long failed) {
        return new TrendPoint("2026-01-02", 10, failed, Map.of(), Map.of(P99, 9L), Map.of(), null, false);
    }

    private static Trend after(TrendPoint latest) {
        List<TrendPoint> points = List.of(point("2026-01-01", Map.of(P99, 1.0)), latest);
        return new Trend("lan", new TreeMap<>(), "virtual", points, List.of(), List.of());
    }

    @Test
    void anEmptyHistorySaysSo() {
        assertThat(OutcomePage.of(TrendReport.of(List.of(), List.of(), Period.DAY, 7), "")
                        .sections()
                        .get(0)
                        .blocks())
                .containsExactly(new Prose("no run of the last 7 days matches"));
    }
}
