package dev.lockstep.report;

import dev.lockstep.metric.MetricLabel;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.Form;
import dev.lockstep.page.Point;
import dev.lockstep.page.Series;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.NumericAxis;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One figure over an axis of numbers, as lines. */
final class AxisLines {

    /** Figures further apart than this are better seen as ratios. */
    private static final double WIDE = 4;

    private final MetricLabel measure;
    private final NumericAxis axis;
    /** By name of the line, then by place on the axis. */
    private final Map<String, Map<Double, Point>> lines = new LinkedHashMap<>();

    private final DoubleSummaryStatistics means = new DoubleSummaryStatistics();

    /** No lines of a figure. */
    AxisLines(MetricLabel measure, NumericAxis axis) {
        this.measure = measure;
        this.axis = axis;
    }

    /** Adds a point with its interval, if there is one, at a value of the axis. */
    void add(String line, String value, Estimate estimate) {
        double place = axis.number(value);
        add(line, new Point(place, estimate.mean(), estimate.low(), estimate.high()));
    }

    /** Adds a point at a value of the axis. */
    void add(String line, String value, double mean) {
        add(line, Point.of(axis.number(value), mean));
    }

    /** Number of lines. */
    int count() {
        return lines.size();
    }

    /**
     * The lines, from left to right.
     *
     * @param where what else the title says behind figure and axis; may be empty
     */
    Chart chart(String where) {
        return titled(measure.title() + " by " + axis.path() + (where.isEmpty() ? "" : ", " + where));
    }

    /** The lines under a title of their own. */
    Chart titled(String title) {
        List<Series> series = new ArrayList<>();
        lines.forEach((name, points) -> series.add(
                new Series(name.isEmpty() ? measure.text() : name, Form.BAND, List.copyOf(points.values()))));
        boolean isWide = means.getMin() > 0 && means.getMax() > WIDE * means.getMin();
        ChartAxis x = axis.isLogarithmic()
                ? ChartAxis.logarithmic(axis.path(), axis.unit())
                : ChartAxis.linear(axis.path(), axis.unit());
        ChartAxis y = isWide
                ? ChartAxis.logarithmic(measure.text(), measure.unit())
                : ChartAxis.linear(measure.text(), measure.unit());
        return Chart.of(title, x.withTicks(axis.numbers().values()), y, series);
    }

    private void add(String line, Point point) {
        lines.computeIfAbsent(line, name -> new TreeMap<>()).put(point.x(), point);
        means.accept(point.y());
    }
}
