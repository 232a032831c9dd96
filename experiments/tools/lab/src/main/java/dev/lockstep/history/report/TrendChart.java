package dev.lockstep.history.report;

import dev.lockstep.history.Trend;
import dev.lockstep.history.TrendPoint;
import dev.lockstep.page.Block;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.Form;
import dev.lockstep.page.Point;
import dev.lockstep.page.Prose;
import dev.lockstep.page.Series;
import dev.lockstep.page.Tone;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.Predicate;

/** The chart of the latency percentiles of a trend, with its alerts. */
final class TrendChart {

    private static final List<Percentile> PERCENTILES = List.of(
            new Percentile("p50", "latencyP50Millis"),
            new Percentile("p90", "latencyP90Millis"),
            new Percentile("p99", "latencyP99Millis"),
            new Percentile("p99.9", "latencyP999Millis"));

    private record Percentile(String label, String metric) {}

    private TrendChart() {}

    static Block of(Trend trend) {
        List<TrendPoint> points = trend.points();
        List<Series> series = new ArrayList<>();
        for (Percentile percentile : PERCENTILES) {
            double[] values = points.stream()
                    .mapToDouble(point -> point.lowerBounds().containsKey(percentile.metric)
                            ? Double.NaN
                            : point.means().getOrDefault(percentile.metric, Double.NaN))
                    .toArray();
            long present = Arrays.stream(values).filter(Double::isFinite).count();
            if (present > 0) {
                series.add(Series.overCategories(percentile.label, present == 1 ? Form.POINTS : Form.LINE, values));
            }
        }
        if (series.isEmpty()) {
            return new Prose("There is no latency to chart: each period has a run without one.");
        }
        addAlerts(trend, series);
        // the dates need no title, which would overlap them
        ChartAxis time =
                ChartAxis.categories("", points.stream().map(TrendPoint::from).toList());
        return Chart.of("Latency percentiles", time, ChartAxis.logarithmic("latency", "ms"), series);
    }

    /** Marks each period that has an alert on its highest percentile, or on the highest of all if it has none. */
    private static void addAlerts(Trend trend, List<Series> series) {
        double top = highest(series, point -> true).orElseThrow();
        List<Point> marks = new ArrayList<>();
        for (int index = 0; index < trend.points().size(); index++) {
            double x = index;
            if (!trend.rulesIn(trend.points().get(index)).isEmpty()) {
                marks.add(Point.of(x, highest(series, point -> point.x() == x).orElse(top)));
            }
        }
        if (!marks.isEmpty()) {
            series.add(new Series("alert", Form.POINTS, marks, Tone.BAD));
        }
    }

    private static OptionalDouble highest(List<Series> series, Predicate<Point> filter) {
        return series.stream()
                .flatMap(one -> one.points().stream())
                .filter(filter)
                .mapToDouble(Point::y)
                .filter(Double::isFinite)
                .max();
    }
}
