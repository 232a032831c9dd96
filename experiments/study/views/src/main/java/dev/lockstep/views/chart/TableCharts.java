package dev.lockstep.views.chart;

import com.google.common.collect.Lists;
import dev.lockstep.metric.MetricLabel;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Block;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.Form;
import dev.lockstep.page.Prose;
import dev.lockstep.page.Scale;
import dev.lockstep.page.Series;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameNames;
import dev.lockstep.results.NamedTable;
import dev.lockstep.results.Report;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.EstimateText;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Draws the charts of a {@link NamedTable}. Those without a value or with too many are omitted, because the table has them all. */
@Internal
public final class TableCharts {

    /** The number of colours. */
    private static final int MAX_LINES = 6;

    private static final int MAX_PANELS = 12;
    private static final int MAX_TICK_STEPS = 5;

    private TableCharts() {}

    /** Returns the charts in one grid. */
    public static List<Block> of(NamedTable table) {
        List<Block> charts = new ArrayList<>();
        if (table.plots().isEmpty()) {
            return charts;
        }
        Frame means = FrameNames.withArmsAsTyped(table.frame().means());
        for (NamedTable.Plot plot : table.plots()) {
            Frame rows = plot.kind() == NamedTable.Kind.DISTRIBUTION ? table.frame() : means;
            List<Metric> metrics = plot.metrics().stream()
                    .filter(metric -> estimates(rows, metric).findAny().isPresent())
                    .toList();
            if (!metrics.isEmpty() && rows.rows().size() > 1) {
                charts.addAll(
                        switch (plot.kind()) {
                            case MEANS, GRID -> lines(rows, plot, metrics);
                            case SAMPLE -> scatter(rows, metrics);
                            case DISTRIBUTION -> distribution(rows, metrics.get(0));
                        });
            }
        }
        return Report.inGrid(charts);
    }

    private static Stream<Estimate> estimates(Frame table, Metric metric) {
        int column = table.columnOf(metric);
        return table.rows().stream().flatMap(row -> Stream.ofNullable(row.estimate(column, metric)));
    }

    private static List<? extends Block> lines(Frame means, NamedTable.Plot plot, List<Metric> metrics) {
        Chart chart = means.metrics().stream()
                .filter(metric ->
                        metric.name().equals(plot.x()) && !means.labels().contains(metric.name()))
                .findFirst()
                .map(x -> DataCharts.against(means, x, metrics))
                .orElseGet(() -> DataCharts.over(means, plot.x(), metrics))
                .chart();
        long lines = chart.series().stream().map(Series::name).distinct().count();
        if (plot.kind() == NamedTable.Kind.GRID && lines > 2 * MAX_LINES && lines <= MAX_PANELS * MAX_LINES) {
            return List.of(HeatMaps.of(
                    means, Objects.requireNonNullElse(plot.x(), means.labels().getLast()), metrics.get(0)));
        }
        if (plot.kind() == NamedTable.Kind.GRID && plot.x() != null) {
            chart = Chart.of(
                    MetricLabel.of(metrics.get(0)).title() + " by " + chart.x().name(),
                    chart.x(),
                    chart.y(),
                    chart.series());
        }
        return chart.x().hasCategories() && chart.x().categories().size() > PageCharts.MAX_BARS
                ? List.of()
                : panels(PageCharts.fitted(chart, means, metrics.get(0)));
    }

    /** Splits a chart that has more lines than colours. */
    private static List<Chart> panels(Chart chart) {
        List<List<String>> names = Lists.partition(
                chart.series().stream().map(Series::name).distinct().toList(), MAX_LINES);
        return names.size() > MAX_PANELS
                ? List.of()
                : names.stream()
                        .map(part -> new Chart(
                                chart.title(),
                                chart.x(),
                                chart.y(),
                                chart.series().stream()
                                        .filter(one -> part.contains(one.name()))
                                        .toList(),
                                chart.bands()))
                        .toList();
    }

    /** The labels that are not numeric select the colours. */
    private static List<Chart> scatter(Frame means, List<Metric> metrics) {
        List<String> numeric = means.labels().stream()
                .filter(label -> LabelAxis.of(means, label).isNumeric())
                .toList();
        List<Chart> charts = new ArrayList<>();
        for (String x : numeric) {
            List<String> others =
                    numeric.stream().filter(label -> !label.equals(x)).toList();
            Frame rows = means.with(
                    means.without(others, means.labels()),
                    means.metrics(),
                    Lists.transform(
                            means.rows(),
                            row -> new Frame.Row(means.without(others, row.labels()), row.values(), row.verdict())));
            Chart chart = PageCharts.fitted(DataCharts.over(rows, x, metrics).chart(), rows, metrics.get(0));
            charts.addAll(panels(Chart.of(
                    chart.title(),
                    chart.x(),
                    chart.y(),
                    Lists.transform(
                            chart.series(),
                            one -> one.form() == Form.BAND
                                    ? new Series(one.name(), Form.POINTS, one.points())
                                    : one))));
        }
        return charts;
    }

    private static List<Block> distribution(Frame runs, Metric metric) {
        List<Double> exact = estimates(runs, metric)
                .filter(one -> one.bound() == null)
                .map(Estimate::mean)
                .filter(Double::isFinite)
                .sorted()
                .toList();
        MetricLabel label = MetricLabel.of(metric);
        if (exact.isEmpty()) {
            return List.of(
                    new Prose("No chart of " + label.title() + ": every run has no value, or only a lower bound."));
        }
        double min = exact.get(0);
        double max = exact.getLast();
        if (exact.size() == runs.rows().size() && min == max) {
            return List.of(
                    new Prose("No chart of " + label.title() + ": every value is " + EstimateText.of(min) + "."));
        }
        DataCharts.Plot plot = DataCharts.cumulative(runs, List.of(metric));
        ChartAxis x = PageCharts.scaled(
                ChartAxis.linear(label.text(), label.unit()), exact, metric.unit() == Metric.Unit.FRACTION);
        ChartAxis y = plot.chart().y();
        // the name heads the column of fractions in the chart's table
        List<Series> curves =
                Lists.transform(plot.chart().series(), curve -> new Series(y.name(), curve.form(), curve.points()));
        List<Block> blocks = new ArrayList<>(Lists.transform(plot.text().all(), Prose::new));
        blocks.add(0, Chart.of(label.title(), x.scale() == Scale.LINEAR ? x.withTicks(ticks(min, max)) : x, y, curves));
        return blocks;
    }

    /** Returns round values that enclose a range. An axis from 0 would show values of 990 to 1,010 as a vertical line. */
    private static List<Double> ticks(double min, double max) {
        // a label has six digits, so finer ticks would all read the same
        double least = Math.max((max - min) / MAX_TICK_STEPS, 1e-5 * Math.max(Math.abs(min), Math.abs(max)));
        if (least == 0) {
            return List.of(min);
        }
        BigDecimal power = BigDecimal.ONE.scaleByPowerOfTen((int) Math.floor(Math.log10(least)));
        double ratio = least / power.doubleValue();
        BigDecimal step = power.multiply(BigDecimal.valueOf(ratio <= 1 ? 1 : ratio <= 2 ? 2 : ratio <= 5 ? 5 : 10));
        return LongStream.rangeClosed(
                        (long) Math.floor(min / step.doubleValue()), (long) Math.ceil(max / step.doubleValue()))
                .mapToObj(i -> step.multiply(BigDecimal.valueOf(i)).doubleValue())
                .toList();
    }
}
