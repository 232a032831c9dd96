package dev.lockstep.study.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.page.Chart;
import dev.lockstep.page.Form;
import dev.lockstep.page.Point;
import dev.lockstep.page.Scale;
import dev.lockstep.page.Series;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Measured;
import dev.lockstep.views.chart.PageCharts;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PageChartsTest {

    private static final Estimate MEAN = new Estimate(2, 10, 1.0, 1.0);
    private static final Estimate BOUND = MEAN.marked(Estimate.Bound.LOWER, null);

    @Test
    void barsAreHorizontalAndMarked() {
        Metric votes = Metric.number("votes", "");
        Chart chart = PageCharts.of(
                Frame.rowsOf(List.of("b", "a"))
                        .label("arm", name -> name)
                        .number(votes, name -> name.equals("b") ? MEAN : BOUND)
                        .build(),
                votes);

        assertThat(chart.y().categories()).containsExactly("b", "a");
        assertThat(chart.series())
                .containsExactly(
                        new Series("votes", Form.BARS, List.of(new Point(10, 0, 9.0, 11.0), Point.of(10, 1))),
                        new Series("votes", Form.LOWER_BOUNDS, List.of(Point.of(10, 1))));
    }

    @Test
    void aWideTimelineIsLogarithmicUnlessItIsOfAFraction() {
        assertThat(timeline(Metric.millis("waitMillis", "")).y().scale()).isEqualTo(Scale.LOGARITHMIC);
        assertThat(timeline(Metric.millis("waitMillis", "")).x().scale()).isEqualTo(Scale.LINEAR);
        assertThat(timeline(Metric.fraction("reached", "")).y().scale()).isEqualTo(Scale.LINEAR);
    }

    @Test
    void theSeedsOfOneCellAreOneBarWithItsInterval() {
        Metric metric = Metric.count("messages", "");
        List<Frame.Row> rows = IntStream.of(9, 11)
                .mapToObj(i -> new Frame.Row(List.of(String.valueOf(i)), List.<@Nullable Record>of(Measured.of(i)), ""))
                .toList();
        Frame table = Frame.of(List.of(Frame.SEED), List.of(metric), rows);

        assertThat(PageCharts.of(table, metric).series().get(0).points())
                .singleElement()
                .matches(bar -> bar.x() == 10 && bar.high() != null);
        assertThat(PageCharts.subtitle(table)).startsWith("2 runs: charts show means");
        assertThat(PageCharts.subtitle(table.where(Frame.SEED, "9"))).isEqualTo("1 run, seed 9");
    }

    private static Chart timeline(Metric metric) {
        List<Frame.Row> rows = IntStream.range(0, 4)
                .mapToObj(i -> new Frame.Row(
                        List.of("1", String.valueOf(i), String.valueOf(i + 1)),
                        List.<@Nullable Record>of(Measured.of(Math.pow(10, i - 3))),
                        ""))
                .toList();
        return QueryFiles.page(Frame.of(List.of(Frame.SEED, Frame.FROM, Frame.UNTIL), List.of(metric), rows))
                .sections()
                .stream()
                .flatMap(section -> section.blocks().stream())
                .filter(Chart.class::isInstance)
                .map(Chart.class::cast)
                .findFirst()
                .orElseThrow();
    }
}
