package dev.lockstep.report;

import dev.lockstep.page.Band;
import dev.lockstep.page.Block;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.Form;
import dev.lockstep.page.Point;
import dev.lockstep.page.Series;
import dev.lockstep.realtime.ResourceFigure;
import dev.lockstep.realtime.ResourceSample;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** What a run used of the machine as it went on: a chart for each unit, with the windows of its faults. */
final class ResourceCharts {

    private static final double NANOS_PER_SECOND = 1e9;

    private static final Map<ResourceFigure.Unit, String> TITLES = new EnumMap<>(Map.of(
            ResourceFigure.Unit.CORES,
            "CPU",
            ResourceFigure.Unit.MEBIBYTES,
            "Memory",
            ResourceFigure.Unit.MEBIBYTES_PER_SECOND,
            "Allocation, disk and sockets",
            ResourceFigure.Unit.MILLIS_PER_SECOND,
            "Pauses, locks and compiling",
            ResourceFigure.Unit.PER_SECOND,
            "Counts per second",
            ResourceFigure.Unit.NUMBER,
            "Threads, files and load",
            ResourceFigure.Unit.MICROS_PER_OPERATION,
            "CPU per operation",
            ResourceFigure.Unit.BYTES_PER_OPERATION,
            "Bytes per operation",
            ResourceFigure.Unit.PER_OPERATION,
            "Counts per operation"));

    private ResourceCharts() {}

    static List<Block> of(List<ResourceSample> samples, double measuredFromSeconds, TimeCharts charts) {
        List<Band> bands = new ArrayList<>(charts.bands());
        if (measuredFromSeconds > 0) {
            bands.add(new Band("warm-up", 0, charts.place(measuredFromSeconds)));
        }
        List<Block> blocks = new ArrayList<>();
        TITLES.forEach((unit, title) -> {
            List<Series> series = new ArrayList<>();
            for (ResourceFigure figure : ResourceFigure.values()) {
                if (figure.unit() == unit
                        && samples.stream().anyMatch(sample -> sample.figures().containsKey(figure))) {
                    series.add(series(figure, samples, charts));
                }
            }
            if (!series.isEmpty()) {
                ChartAxis axis = unit == ResourceFigure.Unit.PER_SECOND
                                || unit == ResourceFigure.Unit.MILLIS_PER_SECOND
                                || unit.isPerOperation()
                        ? ChartAxis.logarithmic(unit.text(), "")
                        : ChartAxis.linear(unit.text(), "");
                blocks.add(new Chart(title, charts.time(), axis, series, bands));
            }
        });
        return blocks;
    }

    private static Series series(ResourceFigure figure, List<ResourceSample> samples, TimeCharts charts) {
        List<Point> points = new ArrayList<>();
        for (ResourceSample sample : samples) {
            Double value = sample.figures().get(figure);
            // seconds without a collection are no gap in what is left after collections
            if (value != null) {
                points.add(Point.of(charts.place(sample.atNanos() / NANOS_PER_SECOND), value));
            }
        }
        return new Series(figure.label(), Form.LINE, points);
    }
}
