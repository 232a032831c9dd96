package dev.lockstep.views.chart;

import com.google.common.base.Splitter;
import com.google.common.collect.Lists;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.MetricLabel;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.protocol.Metric;
import java.util.List;
import java.util.stream.IntStream;

/** The metrics that share an axis, and so have one unit. */
public record MetricAxis(List<Metric> metrics) {
    private static final String PER_SECOND = "per second";

    public static MetricAxis of(List<Metric> metrics) {
        if (metrics.isEmpty()) {
            throw new InvalidInputException("a figure must have a metric to draw, other than the one on its x axis");
        } else if (metrics.stream().map(MetricAxis::unit).distinct().count() > 1) {
            List<String> units = Lists.transform(
                    metrics,
                    metric -> metric.name() + " (" + (unit(metric).isEmpty() ? "no unit" : unit(metric)) + ")");
            throw new InvalidInputException(
                    "metrics=" + String.join(", ", units)
                            + " must have one unit to share an axis: name the metrics to draw, and make a figure for each unit");
        }
        return new MetricAxis(metrics.stream().distinct().toList());
    }

    /** Returns the axis. Several metrics give it the words in which their labels end: p50 and p99 latency give {@code latency (ms)}. */
    ChartAxis axis() {
        MetricLabel first = MetricLabel.of(metrics.get(0));
        if (metrics.size() == 1) {
            return ChartAxis.linear(first.text(), first.unit());
        }
        String unit = unit(metrics.get(0));
        List<String> words = Splitter.on(' ').splitToList(first.text());
        String name = IntStream.range(0, words.size())
                .mapToObj(from -> String.join(" ", words.subList(from, words.size())))
                .filter(end -> !end.matches("(per )?second")
                        && metrics.stream()
                                .allMatch(
                                        metric -> (" " + MetricLabel.of(metric).text()).endsWith(" " + end)))
                .findFirst()
                .orElse(
                        switch (metrics.get(0).unit()) {
                            case MILLIS, SECONDS -> "time";
                            case PER_SECOND -> "rate";
                            case BYTES -> "size";
                            default -> "value";
                        });
        return ChartAxis.linear(name, name.contains(unit) && unit.length() > 2 ? "" : unit);
    }

    /** Returns the name of a line in the legend, given the name of its rows. Lines of one name would be drawn as one. */
    String lineName(String rows, Metric metric) {
        String text = MetricLabel.of(metric).text();
        boolean isShared = metrics.stream()
                        .filter(one -> MetricLabel.of(one).text().equals(text))
                        .count()
                > 1;
        String own = isShared ? metric.name() : text;
        return rows.isEmpty() ? own : metrics.size() > 1 ? rows + ", " + own : rows;
    }

    /** A label has no unit if its text states it, as {@code bytes sent} does. */
    private static String unit(Metric metric) {
        String stated = MetricLabel.of(metric).unit();
        if (!stated.isEmpty()) {
            return stated.equals("op/s") ? PER_SECOND : stated;
        }
        return switch (metric.unit()) {
            case BYTES -> "bytes";
            case PER_SECOND -> PER_SECOND;
            case FRACTION -> "fraction";
            case RATIO -> "ratio";
            default -> "";
        };
    }
}
