package dev.lockstep.report;

import dev.lockstep.measure.LatencyDistribution;
import dev.lockstep.measure.LatencyHistogram;
import dev.lockstep.measure.LatencySummary;
import dev.lockstep.measure.PhaseLatency;
import dev.lockstep.page.Block;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.Form;
import dev.lockstep.page.Point;
import dev.lockstep.page.Series;
import dev.lockstep.scenario.NodeUse;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.TrafficByKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The charts of one run, except those over time. */
public final class RunCharts {

    /** Enough points for a curve to look smooth. */
    private static final int POINTS = 150;

    /** The number of points on a percentile curve from 90 % to 99 %, from 99 % to 99.9 %, and so on. */
    private static final int POINTS_PER_NINE = 12;

    private static final Map<Double, ToDoubleFunction<LatencySummary>> PERCENTILES = new TreeMap<>(Map.of(
            50.0, LatencySummary::p50Millis,
            75.0, LatencySummary::p75Millis,
            90.0, LatencySummary::p90Millis,
            95.0, LatencySummary::p95Millis,
            99.0, LatencySummary::p99Millis,
            99.9, LatencySummary::p999Millis,
            99.99, LatencySummary::p9999Millis));

    /** More groups than this make a chart unreadable. */
    private static final int MAX_GROUPS = 8;

    private final RunResult result;
    private final MeasuredRun measured;

    RunCharts(RunResult result) {
        this.result = result;
        this.measured = new MeasuredRun(result);
    }

    List<Block> latency() {
        List<Block> blocks = new ArrayList<>();
        LatencyHistogram all = LatencyHistogram.parse(measured.requests().latencyHistogram());
        if (all.count() > 0) {
            Map<String, LatencyHistogram> histograms = Map.of("all clients", all);
            boolean hasFewGroups = isWorthComparing(measured.requests().latencyByGroup());
            blocks.add(
                    percentiles(histograms, hasFewGroups ? measured.requests().latencyByGroup() : Map.of()));
            blocks.add(cumulative(histograms));
            if (hasFewGroups) {
                blocks.add(latencyByGroup());
            }
        }
        return blocks;
    }

    List<Block> messages() {
        List<Block> blocks = new ArrayList<>();
        if (!result.messages().isEmpty()) {
            blocks.add(Chart.of(
                    "Traffic by message type",
                    ChartAxis.linear("fraction", "%"),
                    ChartAxis.categories("", List.copyOf(result.messages().keySet())),
                    List.of(
                            traffic("messages", TrafficByKind::messages, RunReport.messages(result)),
                            traffic("bytes", TrafficByKind::bytes, RunReport.bytes(result)))));
        }
        return blocks;
    }

    private static boolean isWorthComparing(Map<String, ?> groups) {
        return groups.size() > 1 && groups.size() <= MAX_GROUPS;
    }

    private Chart latencyByGroup() {
        return Chart.of(
                "Latency by client location",
                ChartAxis.categories(
                        "", List.copyOf(measured.requests().latencyByGroup().keySet())),
                ChartAxis.linear("latency", "ms"),
                List.of(
                        byGroup("p50", LatencySummary::p50Millis),
                        byGroup("p90", LatencySummary::p90Millis),
                        byGroup("p99", LatencySummary::p99Millis)));
    }

    private Series byGroup(String name, ToDoubleFunction<LatencySummary> percentile) {
        double[] values = measured.requests().latencyByGroup().values().stream()
                .mapToDouble(latency -> latency.count() == 0 ? Double.NaN : percentile.applyAsDouble(latency))
                .toArray();
        return Series.overCategories(name, Form.BARS, values);
    }

    Chart phases() {
        List<Series> series = new ArrayList<>();
        for (PhaseLatency phase : result.phases()) {
            series.add(new Series(phase.phase(), Form.STACKED_BARS, List.of(Point.of(phase.meanMillis(), 0))));
        }
        return Chart.of(
                "Mean latency by phase",
                ChartAxis.linear("time", "ms"),
                ChartAxis.categories("", List.of("operations")),
                series);
    }

    Chart nodes() {
        List<NodeUse> nodes = RunReport.busiest(measured.nodes());
        return Chart.of(
                "Resource utilization",
                ChartAxis.categories(
                        "",
                        nodes.stream()
                                .map(node -> RunReport.nameOf(node, result))
                                .toList()),
                ChartAxis.linear("utilization", "%"),
                Stream.of(
                                use("CPU", nodes, NodeUse::cpu),
                                use("NIC", nodes, NodeUse::networkCard),
                                use("disk", nodes, NodeUse::disk))
                        .filter(RunCharts::isModeled)
                        .toList());
    }

    private static Series use(String name, List<NodeUse> nodes, ToDoubleFunction<NodeUse> fraction) {
        return Series.overCategories(
                name,
                Form.BARS,
                nodes.stream()
                        .mapToDouble(node -> 100 * fraction.applyAsDouble(node))
                        .toArray());
    }

    /** A resource that is not modelled, such as a NIC with unlimited bandwidth, has zero utilization throughout. */
    private static boolean isModeled(Series use) {
        return use.points().stream().anyMatch(point -> point.y() > 0);
    }

    private Series traffic(String name, ToDoubleFunction<TrafficByKind> metric, double all) {
        List<Point> points = new ArrayList<>();
        for (TrafficByKind kind : result.messages().values()) {
            points.add(Point.of(100 * metric.applyAsDouble(kind) / Math.max(1, all), points.size()));
        }
        return new Series(name, Form.BARS, points);
    }

    /** Plots the cumulative distribution of latency. */
    public static Chart cumulative(Map<String, LatencyHistogram> histograms) {
        List<Series> series = new ArrayList<>();
        histograms.forEach(
                (name, histogram) -> series.add(new Series(name, Form.LINE, downsampled(histogram.distribution()))));
        return Chart.of(
                "Cumulative latency distribution",
                ChartAxis.logarithmic("latency", "ms"),
                ChartAxis.linear("operations", "%"),
                series);
    }

    /** Plots latency by percentile, on an axis that expands the tail. */
    public static Chart percentiles(Map<String, LatencyHistogram> histograms, Map<String, LatencySummary> summaries) {
        List<Series> series = new ArrayList<>();
        histograms.forEach((name, histogram) -> series.add(new Series(name, Form.LINE, curve(histogram))));
        summaries.forEach((name, summary) -> series.add(new Series(name, Form.POINTS, curve(summary))));
        return Chart.of(
                "Latency by percentile",
                ChartAxis.percentiles("percentile"),
                ChartAxis.logarithmic("latency", "ms"),
                series);
    }

    /** Returns the percentiles up to the highest one that the sample size supports. */
    private static List<Point> curve(LatencyHistogram histogram) {
        List<Point> points = new ArrayList<>();
        for (int step = 0; ; step++) {
            double slower = Math.pow(10, -(double) step / POINTS_PER_NINE);
            if (slower * histogram.count() < 1) {
                return points;
            }
            double percent = 100 * (1 - slower);
            points.add(Point.of(percent, histogram.percentileMillis(percent)));
        }
    }

    private static List<Point> curve(LatencySummary summary) {
        List<Point> points = new ArrayList<>();
        PERCENTILES.forEach((percent, latency) -> {
            if ((100 - percent) / 100 * summary.count() >= 1) {
                points.add(Point.of(percent, latency.applyAsDouble(summary)));
            }
        });
        return points;
    }

    /**
     * Downsamples a distribution to points with a minimum distance on either axis, including the first and the last.
     */
    private static List<Point> downsampled(LatencyDistribution distribution) {
        List<LatencyDistribution.Point> all = distribution.points();
        List<Point> points = new ArrayList<>();
        if (all.isEmpty()) {
            return points;
        }
        double last = logarithm(all.getLast());
        double step = (last - logarithm(all.get(0))) / POINTS;
        double reached = Double.NEGATIVE_INFINITY;
        double fractionReached = 0;
        for (LatencyDistribution.Point point : all) {
            double position = logarithm(point);
            if (position - reached >= step || point.share() - fractionReached >= 1.0 / POINTS || position == last) {
                points.add(Point.of(point.millis(), 100 * point.share()));
                reached = position;
                fractionReached = point.share();
            }
        }
        return points;
    }

    private static double logarithm(LatencyDistribution.Point point) {
        return Math.log(Math.max(point.millis(), 1e-6));
    }
}
