package dev.lockstep.views.chart;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.Form;
import dev.lockstep.page.Point;
import dev.lockstep.page.Series;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.DeadlineText;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameNames;
import dev.lockstep.sweep.Measured;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Draws the quartiles of {@link Frame#quantile}, with whiskers to the lowest and the highest value. Like a mean, a box is absent unless
 * every seed has a value. If one is a lower bound, any part of the box may be higher, and an arrow says so.
 */
final class BoxPlot {
    private static final List<String> POOLED = List.of(Frame.SEED, Frame.REQUEST);

    private record Key(String name, Form form) {}

    private final Frame table;
    private final List<Frame> quartiles;
    private final List<List<Frame.Row>> samples;
    private final Map<Key, List<Point>> points = new LinkedHashMap<>();
    private final List<String> notes = new ArrayList<>();

    private BoxPlot(Frame table) {
        this.table = table;
        this.quartiles = Stream.of(0.25, 0.5, 0.75).map(table::quantile).toList();
        this.samples = List.copyOf(table.groupsWithout(POOLED).values());
    }

    static DataCharts.Plot of(Frame table, @Nullable String label, MetricAxis y) {
        if (!table.isByRun()) {
            throw new InvalidInputException(
                    "a box plot must be drawn from a table with a row for each seed, not from means or quantiles");
        } else if (label != null && POOLED.contains(label)) {
            throw new InvalidInputException("x=" + label + " must be a parameter: a box already has all seeds");
        }
        y.metrics().forEach(table::columnOf);
        Frame means = table.means();
        String x = label != null ? label : MeanPlot.defaultLabel(means);
        MeanPlot.requireOnX(table, x);
        boolean isSingle = x.equals(Frame.SEED);
        LabelAxis axis = isSingle
                ? new LabelAxis(ChartAxis.categories("", List.of("all seeds")), Map.of("", 0.0))
                : LabelAxis.categories(means, x);
        List<String> dropped = Stream.concat(POOLED.stream(), MeanPlot.along(table, x).stream())
                .toList();
        FrameNames names = new FrameNames(table);
        BoxPlot plot = new BoxPlot(table);
        for (int box = 0; box < plot.samples.size(); box++) {
            List<String> labels = plot.samples.get(box).get(0).labels();
            String value = isSingle ? "" : labels.get(table.labelOf(MeanPlot.column(table, x)));
            String rows = names.rows(table.without(dropped, table.labels()), table.without(dropped, labels));
            for (Metric metric : y.metrics()) {
                String name = y.lineName(rows, metric);
                Double place = axis.places().get(value);
                if (place == null || !plot.add(name, place, box, metric)) {
                    plot.notes.add(name + ": no value" + (value.isEmpty() ? "" : " at " + x + "=" + value) + ".");
                }
            }
        }
        List<Series> series = new ArrayList<>();
        plot.points.forEach((key, ofKey) -> series.add(new Series(
                key.name,
                key.form,
                ofKey.stream().sorted(Comparator.comparingDouble(Point::x)).toList())));
        plot.notes.addAll(DeadlineText.legend(table, y.metrics()));
        return new DataCharts.Plot(
                Chart.of(y.axis().name(), axis.axis(), y.axis(), series), PlotNotes.of(table, List.of(), plot.notes));
    }

    /** Adds a box, or returns false if it is absent. */
    private boolean add(String name, double place, int box, Metric metric) {
        int column = table.columnOf(metric);
        double[] values = quartiles.stream()
                .flatMap(quartile -> Stream.ofNullable(quartile.rows().get(box).estimate(column, metric)))
                .mapToDouble(quartile -> quartile.mean())
                .toArray();
        List<Measured> sample = samples.get(box).stream()
                .map(row -> row.measured(column))
                .filter(Objects::nonNull)
                .toList();
        DoubleSummaryStatistics all =
                sample.stream().mapToDouble(Measured::value).summaryStatistics();
        if (values.length < quartiles.size() || !Double.isFinite(all.getSum())) {
            add(name, Form.BOXES, Point.of(place, Double.NaN));
            return false;
        }
        Point median = new Point(place, values[1], all.getMin(), all.getMax());
        add(name, Form.BOXES, median);
        add(name, Form.QUARTILES, median.withInterval(values[0], values[2]));
        if (sample.stream().anyMatch(Measured::isLowerBound)) {
            add(name, Form.LOWER_BOUNDS, median);
        }
        return true;
    }

    private void add(String name, Form form, Point point) {
        points.computeIfAbsent(new Key(name, form), first -> new ArrayList<>()).add(point);
    }
}
