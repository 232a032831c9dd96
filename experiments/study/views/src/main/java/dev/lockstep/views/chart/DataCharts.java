package dev.lockstep.views.chart;

import dev.lockstep.node.Internal;
import dev.lockstep.page.Chart;
import dev.lockstep.page.FigureNotes;
import dev.lockstep.page.HeatMap;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes charts from a {@link Frame}. Each combination of the labels that are not on an axis is a line. */
@Internal
public final class DataCharts {
    /** The name of the time axis, if the rows are periods. */
    public static final String SECONDS = "seconds";

    /**
     * A chart, with what must be said about it.
     *
     * @param text what a logarithmic axis omits of a distribution is added here, so that no change of a scale can lose it
     */
    public record Plot(Chart chart, FigureNotes text) {
        public Plot {
            text = text.after(DistributionPlot.omitted(chart));
            chart = DistributionPlot.visible(chart);
        }
    }

    /** Like {@link Plot}, for a heat map. */
    public record MapPlot(HeatMap map, FigureNotes text) {}

    private DataCharts() {}

    /**
     * Returns the means of metrics over a label. The default is time, or else the last numeric label that varies, or else the last that varies.
     *
     * @throws IllegalArgumentException if the table lacks the label or a metric, or the metrics differ in their units
     */
    public static Plot over(Frame table, @Nullable String label, List<Metric> metrics) {
        return MeanPlot.over(
                label == null ? table : table.showing(label), label, MetricAxis.of(titled(table, metrics)), false);
    }

    /** Like {@link #over}, with bars even if the label is numeric. */
    public static Plot bars(Frame table, @Nullable String label, List<Metric> metrics) {
        return MeanPlot.over(
                label == null ? table : table.showing(label), label, MetricAxis.of(titled(table, metrics)), true);
    }

    /** Like {@link #bars}, with the extremes and quartiles over the seeds, or over all their requests. */
    public static Plot boxes(Frame table, @Nullable String label, List<Metric> metrics) {
        return BoxPlot.of(label == null ? table : table.showing(label), label, MetricAxis.of(titled(table, metrics)));
    }

    /** Returns the means of a metric over two labels. Any other label that varies gives further rows. */
    public static MapPlot heatMap(Frame table, String x, String y, Metric metric) {
        return HeatMaps.figure(
                table.showing(x).showing(y),
                x,
                y,
                titled(table, List.of(metric)).get(0));
    }

    /** Like {@link #over}, with the means of a metric on x. A line follows time, or else the load, or else the last numeric label. */
    public static Plot against(Frame table, Metric x, List<Metric> metrics) {
        return MeanPlot.against(table, titled(table, List.of(x)).get(0), MetricAxis.of(titled(table, metrics)));
    }

    /** Returns distributions over the seeds, periods and requests. A lower bound or an absent value ranks last, so its curve ends below 1. */
    public static Plot cumulative(Frame table, List<Metric> metrics) {
        return DistributionPlot.of(table, MetricAxis.of(titled(table, metrics)));
    }

    /** Returns the table's own copies of the metrics, which have the names that the user gave them. */
    private static List<Metric> titled(Frame table, List<Metric> metrics) {
        return metrics.stream()
                .map(metric -> table.metrics().get(table.columnOf(metric)))
                .toList();
    }
}
