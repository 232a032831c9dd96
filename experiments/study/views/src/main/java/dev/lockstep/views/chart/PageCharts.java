package dev.lockstep.views.chart;

import com.google.common.collect.Lists;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.Point;
import dev.lockstep.page.Scale;
import dev.lockstep.page.Series;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame;
import dev.lockstep.sweep.LogScale;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Fits the charts of {@link DataCharts} to a page. Nobody chooses the axes of a page, so {@link LogScale} does. Bars are
 * horizontal, which leaves room for long names.
 */
public final class PageCharts {

    /** A chart with more bars is unreadable. */
    static final int MAX_BARS = 40;

    private PageCharts() {}

    /** Returns the chart of the means of a metric of a table. Time is always linear. */
    public static Chart of(Frame table, Metric metric) {
        return fitted(DataCharts.over(table.means(), null, List.of(metric)).chart(), table, metric);
    }

    /** Gives a chart from {@link DataCharts#over} the scales and the bars of a page. */
    public static Chart fitted(Chart chart, Frame table, Metric metric) {
        if (chart.x().hasCategories()) {
            return horizontal(chart);
        }
        List<Point> points =
                chart.series().stream().flatMap(one -> one.points().stream()).toList();
        return new Chart(
                chart.title(),
                table.labels().contains(Frame.FROM)
                        ? chart.x()
                        : scaled(chart.x(), Lists.transform(points, Point::x), false),
                scaled(chart.y(), Lists.transform(points, Point::y), metric.unit() == Metric.Unit.FRACTION),
                chart.series(),
                chart.bands());
    }

    /** Says which runs the charts of a table show; empty if its seeds are already reduced. */
    public static String subtitle(Frame table) {
        if (!table.isByRun()) {
            return "";
        }
        List<String> seeds = table.valuesOf(Frame.SEED);
        int runs = table.groupsWithout(List.of(Frame.REQUEST, Frame.FROM, Frame.UNTIL, "node", "kind"))
                .size();
        return NumberFormats.counted(runs, "run")
                + (seeds.size() > 1
                        ? ": charts show means over the seeds with 95 % intervals, and gaps where a seed has no value"
                        : seeds.isEmpty() || seeds.contains("") ? "" : ", seed " + seeds.get(0));
    }

    /** Returns a numeric axis with the scale that suits these values. */
    public static ChartAxis scaled(ChartAxis axis, Collection<Double> values, boolean areFractions) {
        Scale scale = LogScale.suits(values, areFractions) ? Scale.LOGARITHMIC : Scale.LINEAR;
        return new ChartAxis(axis.name(), axis.unit(), scale, axis.categories());
    }

    private static Chart horizontal(Chart bars) {
        List<Series> series = new ArrayList<>();
        for (Series one : bars.series()) {
            List<Point> points = one.points().stream()
                    .filter(point -> !Double.isNaN(point.y()))
                    .map(point -> new Point(point.y(), point.x(), point.low(), point.high()))
                    .toList();
            series.add(new Series(one.name(), one.form(), points, one.tone()));
        }
        return Chart.of(bars.title(), bars.y(), bars.x(), series);
    }
}
