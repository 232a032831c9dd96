package dev.lockstep.views.page;

import dev.lockstep.page.Chart;
import dev.lockstep.page.Form;
import dev.lockstep.page.Point;
import dev.lockstep.page.Series;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Reduces a chart to the rows of a readable table. It divides each series into equal buckets, and retains the minimum, the maximum
 * and the first gap of each, and both ends of the series. Series with the same coordinates retain the same ones, so that they share rows.
 */
final class Downsampling {

    private static final int MAX_ROWS = 80;

    /** The rows that a series may have, however many series there are. */
    private static final int MIN_ROWS = 20;

    /** The points that the lines of a plot share. */
    private static final int MAX_PLOTTED_POINTS = 10_000;

    /** The points that a line may have, however many lines there are. */
    private static final int MIN_PLOTTED_POINTS = 200;

    private Downsampling() {}

    /** Returns a chart whose long lines are reduced to about the resolution of a screen, each by itself. A stretch with marks keeps one of each form. */
    static Chart forPlot(Chart chart) {
        if (chart.x().hasCategories() || chart.y().hasCategories() || chart.points() <= MAX_PLOTTED_POINTS) {
            return chart;
        }
        int limit = Math.max(
                MIN_PLOTTED_POINTS, MAX_PLOTTED_POINTS / chart.plotted().size());
        List<Series> series = new ArrayList<>();
        Set<Point> retained = new HashSet<>();
        Map<Form, Set<Point>> marked = new EnumMap<>(Form.class);
        for (Series marks : chart.series()) {
            if (marks.form().isMark()) {
                Set<Point> ofForm = marked.computeIfAbsent(marks.form(), first -> new HashSet<>());
                marks.points().forEach(point -> ofForm.add(point.withoutInterval()));
            }
        }
        for (Series one : chart.plotted()) {
            List<Point> points = one.points();
            if (one.form() != Form.POINTS && points.size() > limit) {
                BitSet indexes = new BitSet();
                addExtremes(points, limit / 2, indexes);
                marked.values().forEach(ofForm -> addMarked(one.points(), ofForm, limit / 2, indexes));
                points = indexes.stream().mapToObj(points::get).toList();
            }
            points.forEach(point -> retained.add(point.withoutInterval()));
            series.add(new Series(one.name(), one.form(), points, one.tone()));
        }
        for (Series marks : chart.series()) {
            if (marks.form().isMark()) {
                List<Point> points = marks.points().stream()
                        .filter(point -> retained.contains(point.withoutInterval()))
                        .toList();
                series.add(new Series(marks.name(), marks.form(), points, marks.tone()));
            }
        }
        return new Chart(chart.title(), chart.x(), chart.y(), series, chart.bands());
    }

    /** Returns the reduced chart. Categories are never omitted. */
    static Chart of(Chart chart) {
        if (chart.x().hasCategories() || chart.y().hasCategories()) {
            return chart;
        }
        Map<List<Double>, List<Series>> groups = new LinkedHashMap<>();
        chart.plotted()
                .forEach(one -> groups.computeIfAbsent(coordinates(one), unseen -> new ArrayList<>())
                        .add(one));
        int rows = Math.max(
                MIN_ROWS,
                MAX_ROWS / Math.max(1, groups.size() > 1 ? chart.plotted().size() : 1));
        Map<List<Double>, BitSet> retained = new LinkedHashMap<>();
        groups.forEach((coordinates, group) -> {
            if (coordinates.size() > rows) {
                retained.put(coordinates, select(group, rows));
            }
        });
        List<Series> series = new ArrayList<>();
        for (Series one : chart.series()) {
            BitSet indexes = one.form().isMark() ? null : retained.get(coordinates(one));
            series.add(
                    indexes == null
                            ? one
                            : new Series(
                                    one.name(),
                                    one.form(),
                                    indexes.stream().mapToObj(one.points()::get).toList(),
                                    one.tone()));
        }
        return new Chart(chart.title(), chart.x(), chart.y(), series, chart.bands());
    }

    private static List<Double> coordinates(Series series) {
        return series.points().stream().map(Point::x).toList();
    }

    /** Uses the most buckets whose extremes fit in the rows, but at least one. */
    private static BitSet select(List<Series> group, int rows) {
        BitSet indexes = new BitSet();
        int buckets = rows / 2;
        do {
            indexes.clear();
            for (Series series : group) {
                addExtremes(series.points(), buckets, indexes);
            }
            buckets--;
        } while (buckets > 0 && indexes.cardinality() > rows);
        return indexes;
    }

    /** Adds a marked point of each bucket that has one, unless one is already retained. */
    private static void addMarked(List<Point> points, Set<Point> marked, int buckets, BitSet indexes) {
        for (int bucket = 0; bucket < buckets; bucket++) {
            int from = (int) ((long) bucket * points.size() / buckets);
            int until = (int) ((bucket + 1L) * points.size() / buckets);
            int[] candidates = IntStream.range(from, until)
                    .filter(index -> marked.contains(points.get(index).withoutInterval()))
                    .toArray();
            if (candidates.length > 0 && IntStream.of(candidates).noneMatch(indexes::get)) {
                indexes.set(candidates[0]);
            }
        }
    }

    private static void addExtremes(List<Point> points, int buckets, BitSet indexes) {
        indexes.set(0);
        indexes.set(points.size() - 1);
        Comparator<Integer> byValue =
                Comparator.comparingDouble(index -> points.get(index).y());
        for (int bucket = 0; bucket < buckets; bucket++) {
            int from = (int) ((long) bucket * points.size() / buckets);
            int until = (int) ((bucket + 1L) * points.size() / buckets);
            List<Integer> present = IntStream.range(from, until)
                    .filter(index -> !Double.isNaN(points.get(index).y()))
                    .boxed()
                    .toList();
            present.stream().min(byValue).ifPresent(indexes::set);
            present.stream().max(byValue).ifPresent(indexes::set);
            IntStream.range(from, until)
                    .filter(index -> Double.isNaN(points.get(index).y()))
                    .findFirst()
                    .ifPresent(indexes::set);
        }
    }
}
