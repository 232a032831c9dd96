package dev.lockstep.views.chart;

import com.google.common.collect.Lists;
import dev.lockstep.metric.MetricLabel;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameNames;
import dev.lockstep.sweep.NumericAxis;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A label of a {@link Frame} as an axis. It is categorical unless its values are a {@link NumericAxis}.
 *
 * @param places the coordinate of each value
 */
record LabelAxis(ChartAxis axis, Map<String, Double> places) {
    /** With more values, ticks at each would be a dense and uneven grid. */
    private static final int MAX_TICKS = 12;

    /** What sets the load of a closed loop. */
    private static final Pattern CONCURRENCY = Pattern.compile("clients|(workload\\.(.*\\.)?)?outstanding");

    private static final Pattern THINK_TIME = Pattern.compile("(workload\\.(.*\\.)?)?thinkTime");

    /** Returns the axis of a label. A row with neither this label nor a value, as of a failed search, has no place on a numeric axis. */
    static LabelAxis of(Frame table, String label) {
        int column = table.labelOf(label);
        List<String> values = table.rows().stream()
                .filter(row -> !row.labels().get(column).isEmpty()
                        || row.values().stream().anyMatch(Objects::nonNull))
                .map(row -> row.labels().get(column))
                .distinct()
                .toList();
        return NumericAxis.of(label, label.equals("node") ? List.of() : values)
                .map(numbers -> numeric(new FrameNames(table).heading(label), numbers))
                .orElseGet(() -> categorical(table, label, table.valuesOf(label)));
    }

    /** Returns the values of a label, or the periods, as categories. Numbers ascend, and keep their spelling. */
    static LabelAxis categories(Frame table, String label) {
        String column = MeanPlot.column(table, label);
        LabelAxis any = of(table, column);
        if (!any.isNumeric()) {
            return any;
        }
        LabelAxis numbers = categorical(table, column, List.copyOf(any.places.keySet()));
        return MeanPlot.isTime(table, label)
                ? new LabelAxis(ChartAxis.categories("time (s)", numbers.axis.categories()), numbers.places)
                : numbers;
    }

    /** Returns the label that sets the load. A rate comes first, because the clients of an open loop only share it. */
    static Optional<String> load(List<String> labels) {
        return Stream.of(FrameNames.RATE, CONCURRENCY, THINK_TIME)
                .flatMap(kind -> labels.stream().filter(kind.asMatchPredicate()).sorted())
                .findFirst();
    }

    boolean isNumeric() {
        return !axis.hasCategories();
    }

    private static LabelAxis categorical(Frame table, String label, List<String> values) {
        FrameNames names = new FrameNames(table);
        Map<String, Double> places = new HashMap<>();
        values.forEach(value -> places.put(value, (double) places.size()));
        return new LabelAxis(
                ChartAxis.categories(
                        names.heading(label).title(),
                        Lists.transform(values, value -> value.isEmpty() ? "not set" : names.value(label, value))),
                places);
    }

    private static LabelAxis numeric(MetricLabel heading, NumericAxis values) {
        boolean keepsUnit = values.unit().isEmpty() || heading.text().endsWith(")");
        ChartAxis axis = ChartAxis.linear(heading.text(), keepsUnit ? heading.unit() : values.unit());
        Map<String, Double> places = values.numbers();
        return new LabelAxis(places.size() > MAX_TICKS ? axis : axis.withTicks(places.values()), places);
    }
}
