package dev.lockstep.cli.shared;

import com.google.common.collect.Maps;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.Suggestions;
import dev.lockstep.experiment.Figure;
import dev.lockstep.metric.MetricLabel;
import dev.lockstep.metric.ResourceMetrics;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame;
import dev.lockstep.scenario.syntax.ShortFields;
import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.NumericAxis;
import dev.lockstep.views.chart.DataCharts;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One value of {@code --plot}. It is drawn from tables, which a function gives for any names of metrics, and for none with those of the
 * summary.
 *
 * @param text the value as it was typed
 * @param x a label or a metric; null for the table's default
 * @param rows the label on the y axis of a heat map, or null
 * @param metrics the names that the key of the kind gives; empty for the table's default
 */
record PlotRequest(
        String text,
        Path file,
        Kind kind,
        @Nullable String x,
        @Nullable String rows,
        List<String> metrics,
        PlotStyle style) {

    /** A kind of figure, with the key that names its metrics. */
    enum Kind {
        LINES("y"),
        CDF("cdf"),
        BARS("bars"),
        BOXES("box"),
        HEAT_MAP("heatmap");

        final String key;

        Kind(String key) {
            this.key = key;
        }

        boolean hasCategories() {
            return this != LINES && this != CDF;
        }
    }

    /** Returns whether it shows metrics over time. */
    boolean isOverTime() {
        return DataCharts.SECONDS.equals(x);
    }

    /** Returns whether it shows the distribution of the latency over the requests, or of the delivery times. */
    boolean isOfRequests() {
        return (kind == Kind.CDF && metrics.equals(List.of("latency"))) || isOfDeliveries();
    }

    boolean isOfDeliveries() {
        return kind == Kind.CDF && metrics.equals(List.of("delivery"));
    }

    /** Returns whether it needs recorders in the runs, as {@code --export} does. */
    boolean isRecorded() {
        return isOverTime() || isOfRequests();
    }

    /** Returns whether it shows only resources over time, of those that a run in real time samples. */
    boolean isOfSamples() {
        return isOverTime()
                && !metrics.isEmpty()
                && metrics.stream()
                        .allMatch(name -> ResourceMetrics.figure(name).isPresent());
    }

    /** Returns a copy over time, unless it has an x axis. */
    PlotRequest overTimeByDefault() {
        return x != null || kind != Kind.LINES
                ? this
                : new PlotRequest(text, file, kind, DataCharts.SECONDS, null, metrics, style);
    }

    /** Returns a copy whose names of metrics, also on the x axis, are replaced. */
    PlotRequest renamed(Function<String, String> name) {
        return new PlotRequest(
                text,
                file,
                kind,
                x == null ? null : name.apply(x),
                rows,
                metrics.stream().map(name).toList(),
                style);
    }

    /** Returns the names that may be those of metrics. */
    Stream<String> names() {
        return Stream.concat(Stream.ofNullable(x), metrics.stream());
    }

    /**
     * Rejects what cannot be drawn from tables with these columns.
     *
     * @param cells have the values of the parameters, if they are known
     */
    void require(Function<List<String>, Frame> columns, List<Cell> cells) {
        Frame table = columns.apply(metrics);
        if (!metrics.isEmpty()) {
            requireOneUnit(table.metrics());
        }
        if (isOverTime()) {
            return;
        } else if ((kind == Kind.CDF || kind == Kind.BOXES) && !table.isByRun()) {
            throw new InvalidInputException(
                    kind.key + " needs a value for each seed, but the table of these metrics has means");
        } else if (kind == Kind.BOXES && Frame.SEED.equals(x)) {
            throw new InvalidInputException("x=seed must be a parameter: a box already has all seeds");
        } else if (rows != null
                && label(rows, table, columns).equals(label(Objects.requireNonNull(x), table, columns))) {
            throw new InvalidInputException("x and y must be different parameters");
        }
        String label = x == null ? null : label(x, table, columns).orElse(null);
        if (!table.labels().isEmpty()) {
            // without an x, the figure has at least the lines of the best one
            Figure.requireLines(Math.max(1, metrics.size())
                    * (kind == Kind.CDF ? Stream.of("") : label != null ? Stream.of(label) : table.labels().stream())
                            .mapToLong(along -> cells.stream()
                                    .map(cell -> Maps.filterKeys(cell.parameters(), name -> !name.equals(along)))
                                    .distinct()
                                    .count())
                            .min()
                            .orElseThrow());
        }
        if (label != null) {
            List<String> values = cells.stream()
                    .flatMap(cell -> Stream.ofNullable(cell.parameters().get(label)))
                    .distinct()
                    .toList();
            if (!values.isEmpty() && NumericAxis.of(new Axis(label, values)).isEmpty()) {
                style.rejectNumbersOn("x", label + " has " + String.join(", ", values));
            }
        }
    }

    static void requireOneUnit(List<Metric> shown) {
        if (shown.stream()
                        .map(metric -> MetricLabel.of(metric).unit())
                        .distinct()
                        .count()
                > 1) {
            throw new InvalidInputException(
                    "the metrics " + shown + " must have one unit to share an axis; give each its own --plot");
        }
    }

    /** Draws the figure of the tables of a result. Like the other overloads, it returns the notes for the terminal. */
    List<String> save(Function<List<String>, Frame> tables) {
        Frame all = tables.apply(metrics);
        if (isOverTime()) {
            return save(all, x, all.metrics());
        }
        // the table of the default metric has no notes on the others
        Frame table = x == null && metrics.isEmpty() && all.metrics().size() > 1
                ? tables.apply(firstWithValues(all).stream().map(Metric::name).toList())
                : all;
        String label = (x == null ? identifying(table) : label(x, table, tables)).orElse(null);
        if (rows != null && label != null) {
            String y = label(rows, table, tables).orElseThrow();
            return draw(
                    table,
                    table.metrics(),
                    () -> new Figure(
                            DataCharts.heatMap(table, label, y, table.metrics().get(0))));
        } else if (x == null || label != null) {
            return save(table, label, metrics.isEmpty() ? firstWithValues(table) : table.metrics());
        }
        Frame both = tables.apply(names().toList());
        return write(new Figure(
                DataCharts.against(both, tables.apply(List.of(x)).metrics().get(0), table.metrics())));
    }

    /** Draws metrics of a table over a label, or their distributions. */
    List<String> save(Frame table, @Nullable String label, List<Metric> shown) {
        return save(table, shown, () -> switch (kind) {
            case CDF -> DataCharts.cumulative(table, shown);
            case BARS -> DataCharts.bars(table, label, shown);
            case BOXES -> DataCharts.boxes(table, label, shown);
            case LINES, HEAT_MAP -> DataCharts.over(table, label, shown);
        });
    }

    /** Draws a plot of these metrics of a table. */
    List<String> save(Frame table, List<Metric> shown, Supplier<DataCharts.Plot> plot) {
        return draw(table, shown, () -> new Figure(plot.get()));
    }

    private List<String> draw(Frame table, List<Metric> shown, Supplier<Figure> figure) {
        if (table.rows().isEmpty() || shown.isEmpty()) {
            throw new InvalidInputException("no run has given a value");
        }
        return write(figure.get());
    }

    private List<String> write(Figure figure) {
        return style.applyTo(figure).write(file);
    }

    /** Returns the first of several labels if the others only describe its values, as the effect does a change of a diagnosis. */
    private static Optional<String> identifying(Frame table) {
        Frame means = table.means();
        long values = means.rows().stream()
                .filter(row -> row.labels().size() > 1)
                .map(row -> row.labels().get(0))
                .distinct()
                .count();
        return values > 1 && values == means.rows().size()
                ? Optional.of(means.labels().get(0))
                : Optional.empty();
    }

    private static List<Metric> firstWithValues(Frame table) {
        Predicate<Metric> hasValue =
                metric -> table.rows().stream().anyMatch(row -> row.values().get(table.columnOf(metric)) != null);
        return Stream.concat(table.metrics().stream().filter(hasValue), table.metrics().stream())
                .limit(1)
                .toList();
    }

    /** Returns the label that a name stands for, or empty if it is a metric. Only the label's exact name comes before a metric. */
    private Optional<String> label(String name, Frame table, Function<List<String>, Frame> tables) {
        if (table.labels().contains(name) || table.shared().containsKey(name)) {
            return Optional.of(name);
        }
        try {
            var _ = tables.apply(List.of(name));
        } catch (InvalidInputException noMetric) {
            List<String> varied =
                    table.labels().stream().filter(label -> spells(name, label)).toList();
            List<String> meant = !varied.isEmpty()
                    ? varied
                    : table.shared().keySet().stream()
                            .filter(label -> spells(name, label))
                            .toList();
            if (meant.size() == 1) {
                return Optional.of(meant.get(0));
            }
            String similar = Suggestions.didYouMean(name, table.labels());
            throw new InvalidInputException(
                    (name.equals(x) ? "x=" : "y=") + name + " must be " + (kind.hasCategories() ? "" : "a metric, or ")
                            + "one of the columns that vary: "
                            + String.join(", ", table.labels())
                            + (similar.isEmpty() && meant.isEmpty() ? "; " + noMetric.getMessage() : similar),
                    noMetric);
        }
        if (kind.hasCategories()) {
            throw new InvalidInputException(name + " is a metric, but the axis of " + kind.key + " must be one of: "
                    + String.join(", ", table.labels()));
        } else if (metrics.isEmpty()) {
            throw new InvalidInputException("x=" + name + " is a metric, so y=METRIC must name the other axis");
        }
        return Optional.empty();
    }

    /** Returns whether a name is the short or the full path of a field, or its end, in any style. */
    private static boolean spells(String name, String path) {
        String typed = ShortFields.shortened(name);
        return Stream.of(path, ShortFields.shortened(path)).anyMatch(spelling -> {
            String rest = spelling;
            while (!Suggestions.isSameName(typed, rest) && rest.contains(".")) {
                rest = rest.substring(rest.indexOf('.') + 1);
            }
            return Suggestions.isSameName(typed, rest);
        });
    }

    /** Runs a validation, and names this option in its error. */
    void validating(Runnable validation) {
        try {
            validation.run();
        } catch (InvalidInputException e) {
            throw new InvalidInputException(this + ": " + e.getMessage(), e);
        }
    }

    @Override
    public String toString() {
        return PlotOption.NAME + " " + text;
    }
}
