package dev.lockstep.page;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A chart. Formats without graphics show its data as a table.
 *
 * @param title the caption
 * @param x the horizontal axis
 * @param y the vertical axis; if it has categories, bars and intervals are horizontal
 * @param series the data series
 * @param bands the highlighted ranges of the x axis
 */
public record Chart(String title, ChartAxis x, ChartAxis y, List<Series> series, List<Band> bands) implements Block {

    /**
     * Creates a chart.
     *
     * @throws IllegalArgumentException if both axes have categories, if there are bars and neither has, or if a point
     *     refers to a nonexistent category
     */
    public Chart {
        series = List.copyOf(series);
        bands = List.copyOf(bands);
        if (x.hasCategories() && y.hasCategories()) {
            throw new IllegalArgumentException("title=" + title + ": at least one axis must be numeric");
        }
        for (Series one : series) {
            if (one.form().isBars() && !x.hasCategories() && !y.hasCategories()) {
                throw new IllegalArgumentException("series=" + one.name() + ": bars need an axis with categories");
            }
            if (one.form() == Form.BOXES && !x.hasCategories()) {
                throw new IllegalArgumentException("series=" + one.name() + ": boxes need an x axis with categories");
            }
            for (Point point : one.points()) {
                requireCategory(x, point.x());
                requireCategory(y, point.y());
            }
        }
    }

    /** Returns a chart without bands. */
    public static Chart of(String title, ChartAxis x, ChartAxis y, List<Series> series) {
        return new Chart(title, x, y, series, List.of());
    }

    /** Returns the series, except those that only mark points of the others. */
    public List<Series> plotted() {
        return series.stream().filter(one -> !one.form().isMark()).toList();
    }

    /** Returns the number of plotted points. */
    public int points() {
        return plotted().stream().mapToInt(one -> one.points().size()).sum();
    }

    /** Returns the points of a series that have a mark. */
    public Set<Point> marked(Series plotted, Form mark) {
        return series.stream()
                .filter(one -> one.form() == mark && one.name().equals(plotted.name()))
                .flatMap(one -> one.points().stream())
                .collect(Collectors.toSet());
    }

    public boolean hasMark(Series plotted, Point point, Form mark) {
        return series.stream()
                .anyMatch(one -> one.form() == mark
                        && one.name().equals(plotted.name())
                        && one.points().contains(point));
    }

    /** Returns the {@link Form#X_INTERVALS} or {@link Form#QUARTILES} of a series, by their points without intervals. */
    public Map<Point, Point> intervals(Series plotted, Form mark) {
        return series.stream()
                .filter(one -> one.form() == mark && one.name().equals(plotted.name()))
                .flatMap(one -> one.points().stream())
                .filter(point -> point.low() != null)
                .collect(Collectors.toMap(Point::withoutInterval, point -> point, (first, second) -> first));
    }

    private static void requireCategory(ChartAxis axis, double coordinate) {
        int count = axis.categories().size();
        if (axis.hasCategories() && !(coordinate >= 0 && coordinate < count && coordinate == Math.rint(coordinate))) {
            throw new IllegalArgumentException("place=" + coordinate + " must be the index of one of the " + count
                    + " categories of " + axis.name());
        }
    }
}
