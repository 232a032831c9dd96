package dev.lockstep.page;

import java.util.List;

/**
 * The JSON form of a {@link ParallelPlot}, which the page's script reads.
 *
 * @param kind the type tag
 */
record ParallelData(
        String kind, String title, List<ChartData.AxisData> axes, List<List<Double>> lines, double minColorSpan) {

    ParallelData(ParallelPlot plot) {
        this(
                "PARALLEL",
                plot.title(),
                plot.axes().stream().map(ChartData.AxisData::of).toList(),
                plot.lines(),
                plot.minColorSpan());
    }
}
