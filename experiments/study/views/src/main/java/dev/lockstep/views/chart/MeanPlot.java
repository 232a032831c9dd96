package dev.lockstep.views.chart;

import com.google.common.collect.Lists;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.metric.MetricRecorder;
import dev.lockstep.page.AxisRange;
import dev.lockstep.page.Band;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.Form;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.DeadlineText;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameNames;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.MetricSample;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Draws the means of metrics, with their intervals and marks, over a label, time or another metric. */
final class MeanPlot {
    private static final List<String> PERIOD = List.of(Frame.FROM, Frame.UNTIL);

    /** A note counts more points than this, instead of naming them. */
    private static final int MAX_NAMED_POINTS = 8;

    private final Frame table;
    private final FrameNames names;
    private final MetricAxis y;

    /** The labels in which the points of a line differ. Except for periods, the last one places them. */
    private final List<String> along;

    private final MeanSeries series;
    private final List<String> bounds = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    private MeanPlot(Frame table, MetricAxis y, List<String> along, Form form) {
        y.metrics().forEach(table::columnOf);
        this.table = table;
        this.names = new FrameNames(table);
        this.y = y;
        this.along = along;
        this.series = new MeanSeries(form);
    }

    static DataCharts.Plot over(Frame table, @Nullable String label, MetricAxis y, boolean areBars) {
        Frame means = Frame.SEED.equals(label) ? table : table.means();
        String x = label != null ? label : defaultLabel(means);
        if (isTime(means, x) && !areBars) {
            MeanPlot plot = new MeanPlot(means, y, PERIOD, Form.BAND);
            plot.addLines((row, metric) -> seconds(means, row, x, metric), null);
            return plot.of(table, ChartAxis.linear("time", "s").within(period(means)), means.faults());
        } else if (label == null && means.labels().isEmpty() && !table.isByRun()) {
            MeanPlot plot = new MeanPlot(means, y, List.of(), Form.BARS);
            plot.addLines((row, metric) -> 0, null);
            return plot.of(table, ChartAxis.categories("", List.of("mean")), List.of());
        }
        requireOnX(table, x);
        Frame rows = x.equals(Frame.SEED) ? byRun(table) : means;
        LabelAxis axis = areBars ? LabelAxis.categories(rows, x) : LabelAxis.of(rows, x);
        List<String> along = along(rows, x);
        Form form = !axis.isNumeric() ? Form.BARS : x.equals(Frame.SEED) ? Form.POINTS : Form.BAND;
        // an effect only describes its change, and a series for each would leave thin bars
        boolean isDescribed = x.equals(Frame.CHANGE) && rows.labels().equals(List.of(Frame.CHANGE, Frame.EFFECT));
        MeanPlot plot = new MeanPlot(rows, y, isDescribed ? List.of(Frame.EFFECT, x) : along, form);
        if (isDescribed) {
            plot.addDescriptions(x);
        }
        plot.addLines(placeOn(axis, rows.labelOf(column(rows, x))), null);
        return plot.of(table, axis.axis(), List.of());
    }

    static DataCharts.Plot against(Frame table, Metric x, MetricAxis y) {
        table.columnOf(x);
        Frame means = table.means();
        String label = means.labels().contains(Frame.FROM)
                ? Frame.FROM
                : LabelAxis.load(numeric(means).toList())
                        .or(() -> numeric(means).findFirst())
                        .orElse(null);
        MeanPlot plot;
        if (label == null) {
            plot = new MeanPlot(means, y, List.of(), Form.POINTS);
            plot.addLines((row, metric) -> 0, x);
        } else {
            // a band is vertical, and would fold where the line turns back
            plot = new MeanPlot(means, y, label.equals(Frame.FROM) ? PERIOD : List.of(label), Form.LINE);
            plot.addLines(placeOn(LabelAxis.of(means, label), means.labelOf(label)), x);
        }
        return plot.of(table, MetricAxis.of(List.of(x)).axis(), List.of());
    }

    static boolean isTime(Frame table, String x) {
        return table.labels().contains(Frame.FROM) && (x.equals(DataCharts.SECONDS) || PERIOD.contains(x));
    }

    /** Returns the labels in which the points of a line over x differ. */
    static List<String> along(Frame table, String x) {
        return isTime(table, x) ? PERIOD : List.of(x);
    }

    /** Returns the label that has the values of x. A period is named by its start. */
    static String column(Frame table, String x) {
        return isTime(table, x) && x.equals(DataCharts.SECONDS) ? Frame.FROM : x;
    }

    /** Returns the seconds that the rows cover. */
    private static AxisRange period(Frame means) {
        DoubleSummaryStatistics seconds = PERIOD.stream()
                .flatMap(end -> means.valuesOf(end).stream())
                .collect(Collectors.summarizingDouble(Double::parseDouble));
        return seconds.getMin() < seconds.getMax()
                ? new AxisRange(seconds.getMin(), seconds.getMax())
                : AxisRange.OF_DATA;
    }

    static void requireOnX(Frame table, String x) {
        if (isTime(table, x)) {
            return;
        } else if (x.equals(Frame.REQUEST) && table.labels().contains(x)) {
            throw new InvalidInputException("x=" + x + " must be a parameter or the seed; cdf draws single requests");
        } else if (x.equals(DataCharts.SECONDS) && !table.labels().contains(x)) {
            throw new InvalidInputException(
                    "x=" + x + " must have a table whose rows are periods, as from query().every(step)");
        }
        table.labelOf(x);
    }

    static String defaultLabel(Frame means) {
        if (means.labels().contains(Frame.FROM)) {
            return DataCharts.SECONDS;
        }
        return numeric(means)
                .findFirst()
                .or(() -> varying(means).findFirst())
                .orElse(means.labels().isEmpty() ? Frame.SEED : means.labels().get(0));
    }

    private static Stream<String> numeric(Frame means) {
        return varying(means).filter(label -> LabelAxis.of(means, label).isNumeric());
    }

    /** Returns the labels with several values, the last first. */
    private static Stream<String> varying(Frame means) {
        return means.labels().reversed().stream()
                .filter(label -> means.valuesOf(label).size() > 1);
    }

    /** Averages the requests of each run. They are not independent, so their mean has no interval. */
    static Frame byRun(Frame table) {
        if (!table.labels().contains(Frame.REQUEST)) {
            return table;
        }
        List<Frame.Row> runs = new ArrayList<>();
        table.groupsWithout(List.of(Frame.REQUEST)).forEach((key, requests) -> {
            List<@Nullable Record> values = new ArrayList<>();
            for (Metric metric : table.metrics()) {
                values.add(meanOf(requests, values.size(), metric));
            }
            runs.add(new Frame.Row(key, values, ""));
        });
        return Frame.of(table.without(List.of(Frame.REQUEST), table.labels()), table.metrics(), runs);
    }

    private static @Nullable Measured meanOf(List<Frame.Row> requests, int column, Metric metric) {
        MetricSample sample = new MetricSample();
        for (Frame.Row request : requests) {
            if (!(request.values().get(column) instanceof Measured one)) {
                return null;
            }
            sample.add(one);
        }
        return Measured.of(sample.estimate(metric.unit()).mean()).withLowerBound(sample.isLowerBound());
    }

    /** A gauge is read at the end of its period. Any other metric covers the period, and is drawn in its middle. */
    private static double seconds(Frame means, Frame.Row row, String x, Metric metric) {
        double from = Double.parseDouble(row.labels().get(means.labelOf(Frame.FROM)));
        double until = Double.parseDouble(row.labels().get(means.labelOf(Frame.UNTIL)));
        return x.equals(Frame.FROM)
                ? from
                : x.equals(Frame.UNTIL) || MetricRecorder.isGauge(metric) ? until : (from + until) / 2;
    }

    private static Place placeOn(LabelAxis axis, int column) {
        return (row, metric) -> axis.places().getOrDefault(row.labels().get(column), Double.NaN);
    }

    /** The position of a row along its line; NaN if it has none. */
    private interface Place {
        double of(Frame.Row row, Metric metric);
    }

    /** Adds a note for each combination of the labels that are not on x, with the categories that have it. */
    private void addDescriptions(String x) {
        table.groupsWithout(List.of(x)).forEach((key, rows) -> {
            String description = names.rows(table.without(List.of(x), table.labels()), key);
            if (!description.isEmpty()) {
                notes.add(description + ": "
                        + String.join(
                                "; ", Lists.transform(rows, row -> row.labels().get(table.labelOf(x)))));
            }
        });
    }

    /** Adds the lines. Their points are in the order of their places, which are also on x unless a metric is. */
    private void addLines(Place place, @Nullable Metric x) {
        table.groupsWithout(along)
                .forEach((key, rows) -> y.metrics()
                        .forEach(metric -> addLine(
                                y.lineName(names.rows(table.without(along, table.labels()), key), metric),
                                rows.stream()
                                        .sorted(Comparator.comparingDouble(row -> place.of(row, metric)))
                                        .toList(),
                                place,
                                x,
                                metric)));
    }

    private void addLine(String name, List<Frame.Row> rows, Place place, @Nullable Metric x, Metric metric) {
        List<Frame.Row> absent = new ArrayList<>();
        List<Frame.Row> upperBounds = new ArrayList<>();
        double lastX = Double.NaN;
        for (Frame.Row row : rows) {
            Estimate onY = estimate(row, metric);
            Estimate onX = x == null ? null : estimate(row, x);
            double at = x == null ? place.of(row, metric) : onX == null ? Double.NaN : onX.mean();
            lastX = Double.isNaN(at) ? lastX : at;
            if (onY == null || Double.isNaN(at)) {
                absent.add(row);
                // a gap without an x of its own takes the previous one, so that it does not extend the axis
                if (!Double.isNaN(lastX)) {
                    series.addGap(name, lastX);
                }
                continue;
            }
            if (onX == null) {
                series.add(name, at, onY);
            } else {
                series.add(name, onX, onY);
            }
            if (onY.bound() == Estimate.Bound.UPPER || (onX != null && onX.bound() == Estimate.Bound.UPPER)) {
                upperBounds.add(row);
            }
        }
        addNote(notes, name + ": no value", absent, rows.size());
        addNote(bounds, name + ": only an upper bound", upperBounds, rows.size());
    }

    private @Nullable Estimate estimate(Frame.Row row, Metric metric) {
        Estimate estimate = row.estimate(table.columnOf(metric), metric);
        return estimate != null && Double.isFinite(estimate.mean()) && estimate.bound() != Estimate.Bound.UNKNOWN
                ? estimate
                : null;
    }

    private void addNote(List<String> lines, String text, List<Frame.Row> rows, int all) {
        if (rows.isEmpty()) {
            return;
        }
        String x = along.isEmpty() ? "" : along.getLast();
        List<String> values = along.isEmpty() || along.equals(PERIOD)
                ? List.of("")
                : Lists.transform(rows, row -> row.labels().get(table.labelOf(x)));
        if (along.isEmpty() || (rows.size() == all && values.contains(""))) {
            lines.add(text + ".");
        } else if (along.equals(PERIOD)) {
            lines.add(text + " in " + NumberFormats.countedOf(rows.size(), all, "period") + ".");
        } else if (rows.size() > MAX_NAMED_POINTS || values.contains("")) {
            lines.add(text + " at " + NumberFormats.countedOf(rows.size(), all, "point") + ".");
        } else {
            lines.add(text + " at " + x + "=" + String.join(", ", values) + ".");
        }
    }

    /** Returns the plot. {@code source} is the table before its seeds were averaged, so that a note can name them. */
    private DataCharts.Plot of(Frame source, ChartAxis x, List<Band> faults) {
        ChartAxis axis = y.axis();
        notes.addAll(DeadlineText.legend(source, y.metrics()));
        return new DataCharts.Plot(
                new Chart(axis.name(), x, axis, series.inOrderOfAddition(), faults),
                PlotNotes.of(source, bounds, notes));
    }
}
