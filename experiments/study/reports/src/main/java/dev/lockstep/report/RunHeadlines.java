package dev.lockstep.report;

import com.google.common.collect.Lists;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.measure.LatencySummary;
import dev.lockstep.measure.OperationCounts;
import dev.lockstep.measure.availability.Availability;
import dev.lockstep.measure.latency.LatencyStatistic;
import dev.lockstep.metric.MetricLabel;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.ResourceMetrics;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Block;
import dev.lockstep.page.Headlines;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.WindowResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Selects the headline metrics of a run: what clients saw, or else the protocol's own metrics. */
@Internal
public final class RunHeadlines {

    private static final int MAX_ITEMS = 5;
    private static final int DIGITS = 3;

    private RunHeadlines() {}

    /** Returns the headlines of a run, or no block if it measured nothing. */
    public static List<Block> of(RunResult result, MetricRegistry metrics, @Nullable Scenario scenario) {
        if (metrics.spreadsItems()) {
            List<Block> blocks = new ArrayList<>();
            Lists.partition(SpreadReport.items(result, metrics, scenario), MAX_ITEMS)
                    .forEach(row -> blocks.add(new Headlines(row)));
            if (result.operations().invoked() > 0 && !metrics.onlyAcceptsItems()) {
                blocks.addAll(block(ofClients(result)));
            }
            return blocks;
        }
        if (result.operations().invoked() > 0) {
            return block(ofClients(result));
        }
        return block(names(metrics, result.measures().keySet()).stream().map(name -> {
            MetricLabel label = MetricLabel.of(metrics, name);
            Number value = Objects.requireNonNull(result.measures().get(name));
            return new Headlines.Item(label.title(), ReportNumbers.above(value) + number(value.doubleValue()), "");
        }));
    }

    private static Stream<Headlines.Item> ofClients(RunResult result) {
        MeasuredRun measured = new MeasuredRun(result);
        OperationCounts counts = measured.requests().operations();
        LatencySummary latency = measured.requests().latency();
        WindowResult window = result.window();
        List<Headlines.Item> items = new ArrayList<>();
        items.add(new Headlines.Item(
                "throughput",
                number(measured.requests().operationsPerSecond()) + " op/s",
                ReportNumbers.integer(counts.succeeded()) + " of " + ReportNumbers.integer(counts.invoked()) + " ok"
                        + (window == null || window.wholeRun() ? "" : " in the measurement window")));
        if (latency.count() == 0) {
            items.add(new Headlines.Item("latency", ReportNumbers.NONE, "not measured"));
        } else {
            items.add(new Headlines.Item(
                    "p50 latency",
                    measured.latency(LatencyStatistic.P50, RunHeadlines::millis),
                    "mean " + measured.latency(LatencyStatistic.MEAN, RunHeadlines::millis)));
            items.add(new Headlines.Item(
                    "p99 latency",
                    measured.latency(LatencyStatistic.P99, RunHeadlines::millis),
                    "max " + measured.latency(LatencyStatistic.MAX, RunHeadlines::millis)));
        }
        Number fraction = result.measures().get(Availability.FRACTION);
        Number deadline = result.measures().get(Availability.DEADLINE);
        if (fraction != null && deadline != null) {
            items.add(new Headlines.Item(
                    "availability", percent(fraction.doubleValue()), RunSentences.servedWithin(deadline)));
        }
        Number downtime = result.measures().get(Availability.DOWNTIME);
        Number outages = result.measures().get(Availability.OUTAGES);
        if (downtime != null && outages != null) {
            items.add(new Headlines.Item(
                    "downtime",
                    (downtime instanceof LowerBound ? ReportNumbers.ABOVE : "") + number(downtime.doubleValue()) + " s",
                    ReportNumbers.counted(outages.longValue(), "outage")));
        }
        return items.stream();
    }

    /** Returns the measured headline metrics, or else the first of the protocol that can be better or worse. */
    public static List<String> names(MetricRegistry metrics, Set<String> measured) {
        List<String> marked =
                metrics.leading().stream().filter(measured::contains).toList();
        return !marked.isEmpty()
                ? marked
                : metrics.withReported(measured).specific().stream()
                        .sorted(Comparator.comparing(metric -> metric.direction() != Metric.Direction.HIGHER
                                && metric.direction() != Metric.Direction.LOWER))
                        .map(Metric::name)
                        .filter(name -> measured.contains(name) && !ResourceMetrics.isResource(name))
                        .limit(MAX_ITEMS)
                        .toList();
    }

    private static List<Block> block(Stream<Headlines.Item> candidates) {
        List<Headlines.Item> items = candidates.limit(MAX_ITEMS).toList();
        return items.isEmpty() ? List.of() : List.of(new Headlines(items));
    }

    public static String percent(double fraction) {
        return RunSentences.percent(fraction, DIGITS);
    }

    private static String millis(double millis) {
        return number(millis) + " ms";
    }

    /** Formats a value with few digits. A fraction just below 1, such as a delivery ratio, is not rounded up to it. */
    public static String number(double value) {
        if (!Double.isFinite(value)) {
            return ReportNumbers.of(value);
        }
        return NumberFormats.significant(value < 1 ? Math.min(value, 0.999) : value, DIGITS);
    }
}
