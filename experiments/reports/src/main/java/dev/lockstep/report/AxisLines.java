package dev.lockstep.report;

import dev.lockstep.metric.MetricLabel;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.Form;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.NumericAxis;
import java.util.DoubleSummaryStatistics;

/** Builds a line chart of one metric over a numeric axis. */
final class AxisLines {

    /** The y axis is logarithmic if the largest mean exceeds the smallest by more than this factor. */
    private static final double LOG_SCALE_RATIO = 4;

    private final MetricLabel measure;
    private final NumericAxis axis;
    private final MeanSeries lines = MeanSeries.vertical(Form.BAND);
    private final DoubleSummaryStatistics means = new DoubleSummaryStatistics();

    AxisLines(MetricLabel measure, NumericAxis axis) {
        this.measure = measure;
        this.axis = axis;
    }

    /** Adds a point at an axis value, with its confidence interval if it has one. */
    void add(String line, String value, Estimate estimate) {
        lines.add(line.isEmpty() ? measure.text() : line, axis.number(value), estimate);
        means.accept(estimate.mean());
    }

    /**
     * Returns the chart, titled after the metric and the axis.
     *
     * @param where a suffix for the title; may be empty
     */
    Chart chart(String where) {
        return titled(measure.title() + " by " + axis.path() + (where.isEmpty() ? "" : ", " + where));
    }

    /** Returns the chart with the given title. */
    Chart titled(String title) {
        boolean isWide = means.getMin() > 0 && means.getMax() > LOG_SCALE_RATIO * means.getMin();
        ChartAxis x = axis.isLogarithmic()
                ? ChartAxis.logarithmic(axis.path(), axis.unit())
                : ChartAxis.linear(axis.path(), axis.unit());
        ChartAxis y = isWide
                ? ChartAxis.logarithmic(measure.text(), measure.unit())
                : ChartAxis.linear(measure.text(), measure.unit());
        return Chart.of(title, x.withTicks(axis.numbers().values()), y, lines.series());
    }
}
