package dev.lockstep.history.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.history.Period;
import dev.lockstep.history.Trend;
import dev.lockstep.history.TrendAlert;
import dev.lockstep.history.TrendPoint;
import dev.lockstep.page.Chart;
import dev.lockstep.page.Page;
import dev.lockstep.page.Point;
import dev.lockstep.page.Series;
import dev.lockstep.page.Tone;
import dev.lockstep.page.Verdict;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TrendsPageTest {

    private static TrendPoint point(String day, Map<String, Double> means) {
        return new TrendPoint(day, 1, 0, means, Map.of(), Map.of(), null, false);
    }

    private static Page page(List<TrendPoint> points, TrendAlert... alerts) {
        Trend trend = new Trend("lan", new TreeMap<>(), "virtual", points, List.of(alerts), List.of());
        return TrendsPage.of(List.of(trend), Trend.USUAL_MEASURES, Period.DAY, 30, "lockstep history trends");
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
    void anEmptyHistorySaysSo() {
        assertThat(TrendsPage.of(List.of(), List.of(), Period.DAY, 7, "")
                        .sections()
                        .get(0)
                        .blocks())
                .containsExactly(new Verdict(Tone.PLAIN, "no run of the last 7 days matches"));
    }
}
