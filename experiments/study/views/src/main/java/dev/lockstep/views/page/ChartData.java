package dev.lockstep.views.page;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dev.lockstep.page.Band;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.Form;
import dev.lockstep.page.Point;
import dev.lockstep.page.Scale;
import dev.lockstep.page.Series;
import dev.lockstep.page.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The JSON form of a {@link Chart}, which the page's script reads. */
record ChartData(String title, AxisData x, AxisData y, List<SeriesData> series, List<Band> bands) {

    static ChartData of(Chart chart) {
        return new ChartData(
                chart.title(),
                AxisData.of(chart.x()),
                AxisData.of(chart.y()),
                chart.plotted().stream()
                        .map(series -> SeriesData.of(series, chart))
                        .toList(),
                chart.bands());
    }

    /** An axis with its formatted title. */
    record AxisData(
            String name, String unit, String title, Scale scale, List<String> categories, Map<String, Double> range) {

        static AxisData of(ChartAxis axis) {
            Map<String, Double> ends = ImmutableMap.of(
                    "min", axis.range().min(), "max", axis.range().max());
            return new AxisData(
                    axis.name(),
                    axis.unit(),
                    axis.title(),
                    axis.scale(),
                    axis.categories(),
                    Maps.filterValues(ends, Double::isFinite));
        }
    }

    /**
     * A series whose points are {@code [x, y]} or {@code [x, y, low, high]}. A null y is a gap. Marks are indexes of
     * points, and intervals along x and quartiles are {@code [low, high]} by those indexes.
     */
    record SeriesData(
            String name,
            Form form,
            Tone tone,
            List<List<@Nullable Double>> points,
            List<Integer> lowerBounds,
            List<Integer> unreliable,
            List<Integer> xLowerBounds,
            Map<Integer, List<@Nullable Double>> xIntervals,
            Map<Integer, List<@Nullable Double>> quartiles) {

        static SeriesData of(Series series, Chart chart) {
            return new SeriesData(
                    series.name(),
                    series.form(),
                    series.tone(),
                    series.points().stream().map(SeriesData::of).toList(),
                    marked(series, chart, Form.LOWER_BOUNDS),
                    marked(series, chart, Form.UNRELIABLE),
                    marked(series, chart, Form.X_LOWER_BOUNDS),
                    intervals(series, chart, Form.X_INTERVALS),
                    intervals(series, chart, Form.QUARTILES));
        }

        private static Map<Integer, List<@Nullable Double>> intervals(Series series, Chart chart, Form mark) {
            Map<Point, Point> byPoint = chart.intervals(series, mark);
            Map<Integer, List<@Nullable Double>> byIndex = new TreeMap<>();
            for (int index = 0; index < series.points().size(); index++) {
                Point interval = byPoint.get(series.points().get(index).withoutInterval());
                if (interval != null) {
                    byIndex.put(index, of(interval).subList(2, 4));
                }
            }
            return byIndex;
        }

        private static List<Integer> marked(Series series, Chart chart, Form mark) {
            Set<Point> marked = chart.marked(series, mark);
            return IntStream.range(0, series.points().size())
                    .filter(index -> marked.contains(series.points().get(index)))
                    .boxed()
                    .toList();
        }

        private static List<@Nullable Double> of(Point point) {
            List<@Nullable Double> numbers = new ArrayList<>();
            numbers.add(point.x());
            numbers.add(Double.isNaN(point.y()) ? null : point.y());
            if (point.low() != null) {
                numbers.add(point.low());
                numbers.add(point.high());
            }
            return numbers;
        }
    }
}
