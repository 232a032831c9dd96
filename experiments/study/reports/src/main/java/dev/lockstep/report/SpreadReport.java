package dev.lockstep.report;

import dev.lockstep.metric.MetricLabel;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.page.Block;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.Form;
import dev.lockstep.page.Headlines;
import dev.lockstep.page.Point;
import dev.lockstep.page.Prose;
import dev.lockstep.page.Series;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.protocol.Metric;
import dev.lockstep.protocol.SpreadMetrics;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** What the run of a protocol that {@linkplain MetricRegistry#spreadsItems spreads items} leads with. */
final class SpreadReport {
    private static final int MAX_GROUPS = 8;

    /** The smallest rise of the curve that gets a point, in percent. */
    private static final double MIN_RISE = 0.25;

    private static final String WITHOUT_ORIGIN = "The chart of nodes reached leaves out the origin of each item,"
            + " so it can end below the delivery ratio or reliability, which count the origin.";

    private SpreadReport() {}

    /** Returns the metrics of a run whose scenario is unknown: those of its protocol if that spreads items, or else the common ones. */
    static MetricRegistry metricsOf(RunResult result) {
        Set<String> names = result.measures().keySet();
        return MetricRegistry.common().withReported(names).spreadsItems()
                ? MetricRegistry.ofNames(names)
                : MetricRegistry.common();
    }

    /** Returns the leading metrics except those of clients, and each reach metric that is not 0. */
    static List<Headlines.Item> items(RunResult result, MetricRegistry metrics, @Nullable Scenario scenario) {
        boolean mayEndUnderLoad = scenario == null ? result.operations().invoked() > 0 : scenario.endsUnderLoad();
        Map<String, Number> values = result.measures();
        List<String> nonzero = values.entrySet().stream()
                .filter(entry -> entry.getValue().doubleValue() != 0)
                .map(Map.Entry::getKey)
                .filter(name -> !mayEndUnderLoad || !MetricRegistry.isOfFinalState(name))
                .toList();
        List<String> ofClients = MetricRegistry.common().headlines();
        List<String> names = new ArrayList<>(metrics.withReach(metrics.leading(), nonzero));
        // a percentile that was not reached needs the share that was
        if (values.get(SpreadMetrics.DELIVERY_P99.name()) instanceof LowerBound
                && names.stream()
                        .map(metrics::require)
                        .noneMatch(metric -> metric.isReach() && metric.unit() == Metric.Unit.FRACTION)) {
            names.add(SpreadMetrics.REACHED.name());
        }
        double reached = values.getOrDefault(SpreadMetrics.REACHED.name(), 0).doubleValue();
        return names.stream()
                .filter(name -> values.containsKey(name) && !ofClients.contains(name))
                .map(name -> new Headlines.Item(
                        MetricLabel.of(metrics, name).title(),
                        text(metrics.require(name), Objects.requireNonNull(values.get(name)), reached),
                        ""))
                .toList();
    }

    /** Under a backlog, a delivery time is a lower bound even if enough nodes were reached. */
    private static String text(Metric metric, Number value, double reached) {
        boolean isMissed = (metric.name().equals(SpreadMetrics.DELIVERY_P50.name()) && reached < 0.5)
                || (metric.name().equals(SpreadMetrics.DELIVERY_P99.name()) && reached < 0.99);
        if (isMissed && value instanceof LowerBound) {
            return "not reached";
        }
        return ReportNumbers.above(value)
                + (metric.unit() == Metric.Unit.COUNT
                        ? ReportNumbers.integer(value.longValue())
                        : RunHeadlines.number(value.doubleValue()));
    }

    /** Plots the share of the nodes that an item has reached against its age, for the first groups. */
    static List<Block> chart(List<SortedMap<Long, Double>> groups) {
        List<Series> series = new ArrayList<>();
        for (int group = 0; group < Math.min(MAX_GROUPS, groups.size()); group++) {
            if (!groups.get(group).isEmpty()) {
                series.add(new Series(
                        groups.size() == 1 ? "all items" : "group " + group, Form.LINE, steps(groups.get(group))));
            }
        }
        return series.isEmpty()
                ? List.of()
                : List.of(
                        Chart.of(
                                "Nodes reached",
                                ChartAxis.linear("age of an item", "s"),
                                ChartAxis.linear("nodes reached", "%"),
                                series),
                        new Prose(WITHOUT_ORIGIN));
    }

    /** The curve ends at the last delivery, so that one missed node does not stretch it to the length of the run. */
    private static List<Point> steps(SortedMap<Long, Double> reach) {
        double highest = 100 * Collections.max(reach.values());
        List<Point> points = new ArrayList<>(List.of(Point.of(0, 0)));
        double shown = 0;
        for (Map.Entry<Long, Double> step : reach.entrySet()) {
            double percent = 100 * step.getValue();
            if (percent >= Math.min(highest, shown + MIN_RISE)) {
                points.add(Point.of(step.getKey() / 1e9, shown));
                points.add(Point.of(step.getKey() / 1e9, percent));
                shown = percent;
            }
            if (percent >= highest) {
                break;
            }
        }
        return points;
    }
}
