package dev.lockstep.report;

import dev.lockstep.page.Band;
import dev.lockstep.page.Chart;
import dev.lockstep.page.Form;
import dev.lockstep.page.Point;
import dev.lockstep.page.Series;
import java.awt.Color;
import java.util.List;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import org.knowm.xchart.AnnotationLine;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYSeries;
import org.knowm.xchart.style.markers.SeriesMarkers;

/** Converts a timeline to the {@link XYChart} that released methods return. */
final class NotebookChart {
    private NotebookChart() {}

    static XYChart of(String title, Chart chart) {
        XYChart image = ChartStyle.chart(title, chart.x().title(), chart.y().title());
        List<String> names =
                chart.series().stream().map(Series::name).distinct().toList();
        chart.series().forEach(series -> draw(image, series, names.indexOf(series.name())));
        for (Band band : chart.bands()) {
            image.addAnnotation(new AnnotationLine(band.from(), true, false));
            image.addAnnotation(new AnnotationLine(band.until(), true, false));
        }
        return image;
    }

    private static void draw(XYChart image, Series series, int index) {
        Color color = ChartStyle.color(index);
        boolean isBound = series.form() == Form.LOWER_BOUNDS;
        if (isBound || series.form() == Form.UNRELIABLE) {
            XYSeries marks = add(image, series, isBound ? ", lower bound" : ", unreliable", Point::y);
            marks.setXYSeriesRenderStyle(XYSeries.XYSeriesRenderStyle.Scatter);
            marks.setMarker(isBound ? SeriesMarkers.TRIANGLE_UP : SeriesMarkers.CROSS)
                    .setMarkerColor(color);
            return;
        }
        add(image, series, "", Point::y).setLineColor(color).setLineStyle(ChartStyle.stroke(index));
        if (series.points().stream().anyMatch(point -> point.low() != null)) {
            for (XYSeries end : List.of(
                    add(image, series, ", low", point -> Objects.requireNonNullElse(point.low(), Double.NaN)),
                    add(image, series, ", high", point -> Objects.requireNonNullElse(point.high(), Double.NaN)))) {
                end.setLineColor(color).setLineStyle(ChartStyle.line(0.5f)).setShowInLegend(false);
            }
        }
    }

    private static XYSeries add(XYChart image, Series series, String suffix, ToDoubleFunction<Point> value) {
        XYSeries added = image.addSeries(
                series.name() + suffix,
                series.points().stream().mapToDouble(Point::x).toArray(),
                series.points().stream().mapToDouble(value).toArray());
        added.setMarker(SeriesMarkers.NONE);
        return added;
    }
}
