package dev.lockstep.views.page;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.Column;
import dev.lockstep.page.Form;
import dev.lockstep.page.Point;
import dev.lockstep.page.Series;
import dev.lockstep.page.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Converts a chart's data to a table, for accessibility and for reading exact values. */
final class ChartTable {

    /** Coordinates such as tail percentiles and the times of a long run need more digits than values do. */
    private static final int COORDINATE_DIGITS = 7;

    private static final int DIGITS = 4;

    private final Chart chart;
    private final List<Series> plotted;
    private final ChartAxis coordinates;
    private final ChartAxis values;

    private ChartTable(Chart chart) {
        this.chart = chart;
        this.plotted = chart.plotted();
        boolean isHorizontal = chart.y().hasCategories();
        this.coordinates = isHorizontal ? chart.y() : chart.x();
        this.values = isHorizontal ? chart.x() : chart.y();
    }

    /** Returns all data: a column per series if the series have the same coordinates, otherwise a row per point. */
    static Table of(Chart chart) {
        ChartTable table = new ChartTable(chart);
        return table.haveSameCoordinates() ? table.wide() : table.narrow();
    }

    /** Returns a table of the chart's bands. */
    static Table ofBands(Chart chart) {
        return Table.of(
                List.of(
                        Column.text("marked"),
                        Column.figures("from" + unit(chart.x())),
                        Column.figures("until" + unit(chart.x()))),
                chart.bands().stream()
                        .map(band -> List.of(
                                band.label().isEmpty() ? "faults" : band.label(),
                                NumberFormats.significant(band.from(), COORDINATE_DIGITS),
                                NumberFormats.significant(band.until(), COORDINATE_DIGITS)))
                        .toList());
    }

    private static String unit(ChartAxis axis) {
        return axis.unit().isEmpty() ? "" : " (" + axis.unit() + ")";
    }

    private boolean haveSameCoordinates() {
        if (coordinates.hasCategories()) {
            return plotted.stream().allMatch(series -> areDistinct(coordinates(series)));
        }
        boolean hasMarksOnX = chart.series().stream()
                .anyMatch(series -> series.form() == Form.X_LOWER_BOUNDS || series.form() == Form.X_INTERVALS);
        return !hasMarksOnX
                && plotted.stream().map(this::coordinates).distinct().count() <= 1;
    }

    private static boolean areDistinct(List<Double> coordinates) {
        return coordinates.stream().distinct().count() == coordinates.size();
    }

    private List<Double> coordinates(Series series) {
        return series.points().stream().map(this::coordinate).toList();
    }

    private Table wide() {
        List<Column> columns = new ArrayList<>();
        columns.add(coordinateColumn());
        plotted.forEach(series -> columns.add(Column.figures(series.name() + unit(values))));
        List<List<String>> rows = new ArrayList<>();
        if (coordinates.hasCategories()) {
            for (int category = 0; category < coordinates.categories().size(); category++) {
                rows.add(rowOf(category));
            }
        } else if (!plotted.isEmpty()) {
            for (int row = 0; row < plotted.get(0).points().size(); row++) {
                rows.add(rowAt(row));
            }
        }
        return Table.of(columns, rows);
    }

    private List<String> rowOf(int category) {
        List<String> row = new ArrayList<>();
        row.add(coordinates.categories().get(category));
        for (Series series : plotted) {
            row.add(series.points().stream()
                    .filter(point -> coordinate(point) == category)
                    .map(point -> value(series, point))
                    .findFirst()
                    .orElse(""));
        }
        return row;
    }

    private List<String> rowAt(int index) {
        List<String> row = new ArrayList<>();
        row.add(NumberFormats.significant(coordinate(plotted.get(0).points().get(index)), COORDINATE_DIGITS));
        plotted.forEach(series -> row.add(value(series, series.points().get(index))));
        return row;
    }

    private Table narrow() {
        List<List<String>> rows = new ArrayList<>();
        for (Series series : plotted) {
            Map<Point, Point> xIntervals = chart.intervals(series, Form.X_INTERVALS);
            for (Point point : series.points()) {
                Point interval = xIntervals.get(point.withoutInterval());
                String coordinate = (chart.hasMark(series, point, Form.X_LOWER_BOUNDS) ? "above " : "")
                        + coordinateText(point)
                        + (interval == null ? "" : interval(interval));
                rows.add(List.of(series.name(), coordinate, value(series, point)));
            }
        }
        return Table.of(List.of(Column.text("series"), coordinateColumn(), Column.figures(values.title())), rows);
    }

    private Column coordinateColumn() {
        return new Column(coordinates.title(), !coordinates.hasCategories());
    }

    private String coordinateText(Point point) {
        double coordinate = coordinate(point);
        return coordinates.hasCategories()
                ? coordinates.categories().get((int) coordinate)
                : NumberFormats.significant(coordinate, COORDINATE_DIGITS);
    }

    private double coordinate(Point point) {
        return chart.y().hasCategories() ? point.y() : point.x();
    }

    private String value(Series series, Point point) {
        return (chart.hasMark(series, point, Form.LOWER_BOUNDS) ? "above " : "")
                + value(point)
                + (series.form() == Form.BOXES ? quartiles(series, point) : "")
                + (chart.hasMark(series, point, Form.UNRELIABLE) ? " (unreliable)" : "");
    }

    private String value(Point point) {
        return NumberFormats.significant(chart.y().hasCategories() ? point.x() : point.y(), DIGITS) + interval(point);
    }

    private String quartiles(Series series, Point point) {
        Point box = chart.intervals(series, Form.QUARTILES).get(point.withoutInterval());
        return box == null ? "" : ", quartiles" + interval(box);
    }

    private static String interval(Point point) {
        Double low = point.low();
        Double high = point.high();
        return low == null || high == null
                ? ""
                : " (" + NumberFormats.significant(low, DIGITS) + " to " + NumberFormats.significant(high, DIGITS)
                        + ")";
    }
}
