package dev.lockstep.views.chart;

import com.google.common.collect.Lists;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.metric.MetricLabel;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.HeatMap;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.DeadlineText;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameNames;
import dev.lockstep.sweep.Estimate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Draws means as colours. A cell is blank if its mean is absent or an upper bound. */
final class HeatMaps {

    /** Means that differ only by noise spread over about two half-widths, which is then a quarter of the colour scale. */
    private static final int HALF_WIDTHS_PER_SCALE = 8;

    private HeatMaps() {}

    /** Returns a column for each value of x, and a row for each combination of the other labels. */
    static HeatMap of(Frame means, String x, Metric metric) {
        Map<List<String>, List<Frame.Row>> rows = means.groupsWithout(MeanPlot.along(means, x));
        List<String> others = means.without(MeanPlot.along(means, x), means.labels());
        FrameNames names = new FrameNames(means);
        ChartAxis y = ChartAxis.categories(
                "", rows.keySet().stream().map(key -> names.rows(others, key)).toList());
        return of(means, x, y, List.copyOf(rows.values()), metric);
    }

    /** Returns a map whose rows are the values of y. Numbers ascend from the bottom, as on any y axis. */
    static DataCharts.MapPlot figure(Frame table, String x, String y, Metric metric) {
        table.columnOf(metric);
        MeanPlot.requireOnX(table, x);
        MeanPlot.requireOnX(table, y);
        if (MeanPlot.along(table, x).equals(MeanPlot.along(table, y))) {
            throw new InvalidInputException("x=" + x + " and y=" + y + " must differ in a heat map");
        }
        Frame means = x.equals(Frame.SEED) || y.equals(Frame.SEED) ? MeanPlot.byRun(table) : table.means();
        LabelAxis axis = LabelAxis.categories(means, y);
        int column = means.labelOf(MeanPlot.column(means, y));
        int direction = LabelAxis.of(means, MeanPlot.column(means, y)).isNumeric() ? -1 : 1;
        List<List<Frame.Row>> rows = means.groupsWithout(MeanPlot.along(means, x)).values().stream()
                .sorted(Comparator.comparingDouble(row -> direction
                        * axis.places().getOrDefault(row.get(0).labels().get(column), 0.0)))
                .toList();
        List<String> unnamed = means.labels().stream()
                .filter(label -> MeanPlot.along(means, x).contains(label)
                        || MeanPlot.along(means, y).contains(label)
                        || means.valuesOf(label).size() == 1)
                .toList();
        FrameNames names = new FrameNames(means);
        List<String> categories = Lists.transform(
                rows,
                row -> Frame.marks(
                        names.value(
                                means.labels().get(column), row.get(0).labels().get(column)),
                        names.rows(
                                means.without(unnamed, means.labels()),
                                means.without(unnamed, row.get(0).labels()))));
        HeatMap map = of(means, x, ChartAxis.categories(axis.axis().name(), categories), rows, metric);
        List<String> notes = new ArrayList<>();
        long blanks = map.values().stream()
                .flatMap(List::stream)
                .filter(Objects::isNull)
                .count();
        if (blanks > 0) {
            notes.add("No value in " + NumberFormats.counted(blanks, "blank cell") + ".");
        }
        notes.addAll(DeadlineText.legend(table, List.of(metric)));
        return new DataCharts.MapPlot(map, PlotNotes.of(table, List.of(), notes));
    }

    private static HeatMap of(Frame means, String x, ChartAxis y, List<List<Frame.Row>> rows, Metric metric) {
        LabelAxis columns = LabelAxis.categories(means, x);
        int label = means.labelOf(MeanPlot.column(means, x));
        List<List<@Nullable Double>> values = new ArrayList<>();
        List<List<Integer>> lowerBounds = new ArrayList<>();
        List<List<Integer>> unreliable = new ArrayList<>();
        for (List<Frame.Row> cells : rows) {
            List<@Nullable Double> line = new ArrayList<>(
                    Collections.<@Nullable Double>nCopies(columns.places().size(), null));
            for (Frame.Row cell : cells) {
                Estimate mean = cell.estimate(means.columnOf(metric), metric);
                Double place = columns.places().get(cell.labels().get(label));
                if (place != null
                        && mean != null
                        && Double.isFinite(mean.mean())
                        && (mean.bound() == null || mean.isLowerBound())) {
                    line.set(place.intValue(), mean.mean());
                    if (mean.isLowerBound()) {
                        lowerBounds.add(List.of(place.intValue(), values.size()));
                    }
                    if (mean.unreliable() != null) {
                        unreliable.add(List.of(place.intValue(), values.size()));
                    }
                }
            }
            values.add(line);
        }
        double[] halfWidths = means.rows().stream()
                .flatMap(row -> Stream.ofNullable(row.estimate(means.columnOf(metric), metric)))
                .mapToDouble(mean -> Objects.requireNonNullElse(mean.halfWidth(), 0.0))
                .filter(Double::isFinite)
                .sorted()
                .toArray();
        String title = MetricLabel.of(metric).title();
        double noise = halfWidths.length == 0 ? 0 : HALF_WIDTHS_PER_SCALE * halfWidths[halfWidths.length / 2];
        return new HeatMap(title, columns.axis(), y, title, values, lowerBounds, unreliable, noise);
    }
}
