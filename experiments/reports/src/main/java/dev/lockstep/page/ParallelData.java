package dev.lockstep.page;

import java.util.List;

/**
 * A plot of parallel axes in the form that the script of the page reads.
 *
 * @param kind what it is
 */
record ParallelData(String kind, String title, List<ChartData.AxisData> axes, List<List<Double>> lines) {

    ParallelData(ParallelPlot plot) {
        this(
                "PARALLEL",
                plot.title(),
                plot.axes().stream().map(ChartData.AxisData::of).toList(),
                plot.lines());
    }
}
