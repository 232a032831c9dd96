package dev.lockstep.views.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.Form;
import dev.lockstep.page.Point;
import dev.lockstep.page.Series;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DownsamplingTest {
    /** A rising line, whose extremes are at the ends of each bucket. */
    private static final List<Point> LINE =
            IntStream.range(0, 100_000).mapToObj(i -> Point.of(i, i)).toList();

    private static List<Series> reduced(List<Point> marked) {
        ChartAxis axis = ChartAxis.linear("value", "");
        List<Series> series = List.of(new Series("a", Form.LINE, LINE), new Series("a", Form.LOWER_BOUNDS, marked));
        return Downsampling.forPlot(Chart.of("", axis, axis, series)).series();
    }

    @Test
    void aSingleMarkSurvivesWithItsPoint() {
        Point marked = LINE.get(50_007);

        assertThat(reduced(List.of(marked)))
                .hasSize(2)
                .allMatch(one -> one.points().contains(marked));
    }

    @Test
    void aLineWithMarksEverywhereIsStillReduced() {
        assertThat(reduced(LINE)).allMatch(one -> one.points().size() == 10_000);
    }
}
