package dev.lockstep.results;

import com.google.common.base.Splitter;
import com.google.common.collect.Lists;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Band;
import dev.lockstep.page.Tone;
import dev.lockstep.protocol.Metric;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.MetricSample;
import dev.lockstep.sweep.NumericAxis;
import dev.lockstep.sweep.QuantileEstimate;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The table behind every result: labels identify a row, and each metric is a column.
 *
 * @param rows may be a view that computes each row when it is read
 * @param problems why the result did not pass; every format shows them
 * @param notes what else a reader must know
 * @param faults the periods with faults, if the rows are periods
 * @param shared the parameters that have one value in all rows, and so no column unless it is {@linkplain #showing asked for}
 * @param titles the names that the user has given to labels, metrics and values
 */
@Internal
public record Frame(
        String title,
        List<String> labels,
        List<Metric> metrics,
        List<Row> rows,
        List<String> problems,
        List<String> notes,
        List<Band> faults,
        Map<String, String> shared,
        Map<String, String> titles) {

    public static final String SEED = "seed";
    public static final String OFFERED = "offered";
    public static final String REQUEST = "request";
    public static final String FROM = "fromSeconds";
    public static final String UNTIL = "untilSeconds";
    public static final String QUANTILE = "quantile";
    public static final String CHANGE = "change";
    public static final String EFFECT = "effect";
    public static final String VERDICT = "verdict";
    public static final String CAVEAT = "caveat";
    public static final String NOTES = "notes";

    /** The labels that tell the rows of one run apart, if they follow the seed. */
    private static final List<String> OF_PARTS = List.of(REQUEST, FROM, UNTIL, "node", "kind");

    /** The definition of a column that {@link #isText}. */
    static final String WORDS = "Words.";

    private static final String MARK_SEPARATOR = ", ";
    private static final int MAX_VALUES_IN_MESSAGE = 20;

    /** A value in words, such as a grade. It has no mean, and no chart shows it. */
    public record Text(String text, Tone tone) {}

    /** A mean, which may be absent, with words for people in brackets after it, such as {@code +12 %}. They may be empty. */
    public record Remarked(@Nullable Estimate mean, String remark) {}

    /**
     * One row.
     *
     * @param values for each metric, a {@link Measured} of one run, an {@link Estimate} over several, a {@link Text}, or null
     * @param verdict empty if its runs passed
     * @param caveat what limits the meaning of its values, such as {@code overload}; empty if nothing does
     * @param ofRun any metric of the whole run
     */
    public record Row(
            List<String> labels,
            List<@Nullable Record> values,
            String verdict,
            String caveat,
            Function<String, @Nullable Measured> ofRun) {

        public Row(
                List<String> labels,
                List<@Nullable Record> values,
                String verdict,
                Function<String, @Nullable Measured> ofRun) {
            this(labels, values, verdict, "", ofRun);
        }

        public Row(List<String> labels, List<@Nullable Record> values, String verdict) {
            this(labels, values, verdict, name -> null);
        }

        Row withLabels(List<String> others) {
            return new Row(others, values, verdict, caveat, ofRun);
        }

        public Row withCaveat(String text) {
            return new Row(labels, values, verdict, text, ofRun);
        }

        /** Returns the value of one run, or null if it is absent. */
        public @Nullable Measured measured(int column) {
            if (values.get(column) instanceof Estimate || values.get(column) instanceof Remarked) {
                throw new InvalidInputException(
                        "the table must have the values of single runs, but has estimates over the seeds");
            }
            return values.get(column) instanceof Measured one ? one : null;
        }

        /** Returns any value as an estimate, or null if it is absent. */
        public @Nullable Estimate estimate(int column, Metric metric) {
            if (values.get(column) instanceof Remarked remarked) {
                return remarked.mean;
            }
            return values.get(column) instanceof Measured one
                    ? MetricSample.of(List.of(one)).estimate(metric.unit())
                    : values.get(column) instanceof Estimate mean ? mean : null;
        }
    }

    public Frame(
            String title,
            List<String> labels,
            List<Metric> metrics,
            List<Row> rows,
            List<String> problems,
            List<String> notes,
            List<Band> faults) {
        this(title, labels, metrics, rows, problems, notes, faults, Map.of());
    }

    public Frame(
            String title,
            List<String> labels,
            List<Metric> metrics,
            List<Row> rows,
            List<String> problems,
            List<String> notes,
            List<Band> faults,
            Map<String, String> shared) {
        this(title, labels, metrics, rows, problems, notes, faults, shared, Map.of());
    }

    /** Returns the name that the user has given to a label, a metric or a value, or else its own. */
    public String heading(String name) {
        return titles.getOrDefault(name, name);
    }

    Frame titled(String name, String shown) {
        Map<String, String> all = new LinkedHashMap<>(titles);
        all.put(name, shown);
        return new Frame(title, labels, metrics, rows, problems, notes, faults, shared, all);
    }

    public static Frame of(List<String> labels, List<Metric> metrics, List<Row> rows) {
        return new Frame("", labels, metrics, rows, List.of(), List.of(), List.of());
    }

    /** Starts a table with a row for each item. */
    public static <T> FrameBuilder<T> rowsOf(Collection<T> items) {
        return new FrameBuilder<>(items);
    }

    /** Returns whether a column is one of words. In a column of numbers, words say why a value is absent. */
    public boolean isText(int column) {
        return metrics.get(column).definition().equals(WORDS);
    }

    /** Returns the metrics that a chart can show. */
    public List<Metric> numbers() {
        return metrics.stream().filter(metric -> !isText(columnOf(metric))).toList();
    }

    /** Returns a copy with only the rows from one index up to another. */
    public Frame slice(int from, int to) {
        return with(labels, metrics, rows.subList(from, to));
    }

    public Frame with(List<String> newLabels, List<Metric> newMetrics, List<Row> newRows) {
        return new Frame(title, newLabels, newMetrics, newRows, problems, notes, faults, shared, titles);
    }

    /** Returns a copy with these problems and notes instead of its own. */
    public Frame explained(List<String> newProblems, List<String> newNotes) {
        return new Frame(title, labels, metrics, rows, newProblems, newNotes, faults, shared, titles);
    }

    /** Returns a copy that knows the parameters that all these cells share. */
    public Frame sharing(List<Cell> cells) {
        Map<String, String> same =
                new LinkedHashMap<>(cells.isEmpty() ? Map.of() : cells.get(0).parameters());
        cells.forEach(cell -> same.entrySet().retainAll(cell.parameters().entrySet()));
        return new Frame(title, labels, metrics, rows, problems, notes, faults, same, titles);
    }

    /** Returns a copy in which all rows share one more parameter. */
    public Frame sharing(String label, String value) {
        Map<String, String> same = new LinkedHashMap<>(shared);
        same.put(label, value);
        return new Frame(title, labels, metrics, rows, problems, notes, faults, same, titles);
    }

    /** Returns a copy whose first column is a shared parameter, or this table if the name is no such parameter. */
    public Frame showing(String label) {
        String value = shared.get(label);
        if (value == null || labels.contains(label)) {
            return this;
        }
        return with(
                Stream.concat(Stream.of(label), labels.stream()).toList(),
                metrics,
                Lists.transform(
                        rows,
                        row -> new Row(
                                Stream.concat(Stream.of(value), row.labels.stream())
                                        .toList(),
                                row.values,
                                row.verdict,
                                row.caveat,
                                row.ofRun)));
    }

    public int columnOf(Metric metric) {
        int column = Lists.transform(metrics, Metric::name).indexOf(metric.name());
        if (column < 0) {
            throw new InvalidInputException("metric=" + metric + " must be one of the table's: " + metrics);
        }
        return column;
    }

    public int labelOf(String name) {
        if (!labels.contains(name)) {
            throw new InvalidInputException("column=" + name + " must be one of " + labels);
        }
        return labels.indexOf(name);
    }

    /** Returns whether a row has the values of one run, rather than estimates. */
    public boolean isByRun() {
        return labels.contains(SEED);
    }

    /** Returns whether a row is a quantile over seeds or requests. */
    public boolean isOfQuantiles() {
        return !isByRun() && labels.contains(QUANTILE);
    }

    /** Returns the labels that tell the rows of one run apart. A parameter may have the same name, but precedes the seed. */
    public List<String> parts() {
        return !isByRun()
                ? List.of()
                : labels.subList(labels.indexOf(SEED), labels.size()).stream()
                        .filter(OF_PARTS::contains)
                        .toList();
    }

    /** Returns the rows by their cell. */
    public Map<List<String>, List<Row>> cells() {
        return groupsWithout(plus(parts(), SEED));
    }

    /** Returns the rows in which a label has this text, or else an equal quantity, such as 1000ms for 1s. */
    public Frame where(String label, String value) {
        int column = labelOf(label);
        List<String> known = valuesOf(label);
        Set<String> wanted = known.contains(value)
                ? Set.of(value)
                : known.stream()
                        .filter(one -> NumericAxis.areEqual(one, value)
                                || ((label.equals(FROM) || label.equals(UNTIL))
                                        && NumericAxis.areEqual(one + "s", value)))
                        .collect(Collectors.toSet());
        if (wanted.isEmpty()) {
            throw new InvalidInputException(label + "=" + value + " must be one of "
                    + known.subList(0, Math.min(known.size(), MAX_VALUES_IN_MESSAGE))
                    + (known.size() > MAX_VALUES_IN_MESSAGE
                            ? " or " + NumberFormats.integer(known.size() - MAX_VALUES_IN_MESSAGE) + " more"
                            : ""));
        }
        int[] kept = IntStream.range(0, rows.size())
                .filter(i -> wanted.contains(rows.get(i).labels.get(column)))
                .toArray();
        Frame selection = with(labels, metrics, ListView.at(rows, kept));
        return parts().contains(label) ? selection.withRunsOf(this) : selection;
    }

    /**
     * Appends a row without values for each run that has lost all its rows, while others of its cell have not. Otherwise, the mean of a
     * late period would omit the run that a violation ended before it.
     */
    private Frame withRunsOf(Frame whole) {
        int seed = labelOf(SEED);
        Map<List<String>, List<Row>> cells = cells();
        Set<List<String>> present = groupsWithout(parts()).keySet();
        List<Row> lost = new ArrayList<>();
        whole.groupsWithout(parts()).forEach((run, ofRun) -> {
            List<Row> ofCell = cells.get(without(plus(parts(), SEED), ofRun.get(0).labels));
            if (ofCell != null && !present.contains(run)) {
                List<String> ofRow = new ArrayList<>(ofCell.get(0).labels);
                ofRow.set(seed, ofRun.get(0).labels.get(seed));
                if (parts().contains(REQUEST)) {
                    ofRow.set(labels.lastIndexOf(REQUEST), "");
                }
                lost.add(merged(ofRow, Collections.<@Nullable Record>nCopies(metrics.size(), null), ofRun));
            }
        });
        return with(
                labels,
                metrics,
                ListView.of(rows.size() + lost.size(), i -> i < rows.size() ? rows.get(i) : lost.get(i - rows.size())));
    }

    public List<String> valuesOf(String label) {
        int column = labelOf(label);
        return rows.stream().map(row -> row.labels.get(column)).distinct().toList();
    }

    /** Returns the rows by their labels other than these. The groups are views. */
    public Map<List<String>, List<Row>> groupsWithout(Collection<String> dropped) {
        int[] kept = indicesWithout(dropped);
        Map<List<String>, IntStream.Builder> indices = new LinkedHashMap<>();
        for (int i = 0; i < rows.size(); i++) {
            indices.computeIfAbsent(List.copyOf(ListView.at(rows.get(i).labels, kept)), first -> IntStream.builder())
                    .add(i);
        }
        Map<List<String>, List<Row>> groups = new LinkedHashMap<>();
        indices.forEach(
                (key, ofKey) -> groups.put(key, ListView.at(rows, ofKey.build().toArray())));
        return groups;
    }

    public List<String> without(Collection<String> dropped, List<String> ofEachLabel) {
        return List.copyOf(ListView.at(ofEachLabel, indicesWithout(dropped)));
    }

    private int[] indicesWithout(Collection<String> dropped) {
        return IntStream.range(0, labels.size())
                .filter(i -> !dropped.contains(labels.get(i)))
                .toArray();
    }

    /**
     * Returns the means over the seeds, or this table if it has no seeds. Requests are first averaged within their run, because they are
     * not independent.
     */
    public Frame means() {
        if (parts().contains(REQUEST)) {
            return reduced(
                            List.of(REQUEST),
                            (sample, metric) -> sample.stream()
                                    .reduce((sum, next) -> sum.combine(next, Double::sum))
                                    .orElseThrow()
                                    .dividedBy(sample.size()))
                    .means();
        }
        return !isByRun()
                ? this
                : reduced(
                        List.of(SEED),
                        (sample, metric) -> MetricSample.of(sample).estimate(metric.unit()));
    }

    /** Returns a quantile over the seeds, or over all their requests. Only the former has an interval. */
    public Frame quantile(double share) {
        if (!(share > 0 && share < 1)) {
            throw new InvalidInputException("quantile=" + share + " must be above 0 and below 1, such as 0.99");
        }
        requireByRun("quantile=" + share);
        requireFreeName(QUANTILE, "a quantile needs the column quantile, so no parameter or metric may have that name");
        boolean isOfRequests = parts().contains(REQUEST);
        Frame reduced = isOfRequests
                ? reduced(List.of(SEED, REQUEST), (sample, metric) -> Quantiles.ofRequests(sample, share))
                : reduced(List.of(SEED), (sample, metric) -> Quantiles.ofSeeds(sample, share));
        String label = BigDecimal.valueOf(share).stripTrailingZeros().toPlainString();
        int needed = QuantileEstimate.runsNeeded(share);
        boolean lacksSeeds = !isOfRequests && cells().values().stream().anyMatch(cell -> seedsIn(cell) < needed);
        return new Frame(
                title,
                plus(reduced.labels, QUANTILE),
                metrics,
                reduced.rows.stream()
                        .map(row -> new Row(plus(row.labels, label), row.values, row.verdict).withCaveat(row.caveat))
                        .toList(),
                problems,
                lacksSeeds
                        ? plus(
                                notes,
                                "An interval for the " + label + " quantile needs " + NumberFormats.integer(needed)
                                        + " seeds.")
                        : notes,
                faults,
                shared,
                titles);
    }

    /** A result is absent unless every seed of the cell has a value, because the runs without one are often the worst. */
    private Frame reduced(List<String> over, BiFunction<List<Measured>, Metric, Record> reduction) {
        record Runs(long seeds, Row marks) {}
        Map<List<String>, Runs> cells = new HashMap<>();
        if (over.contains(SEED)) {
            cells().forEach((cell, all) -> cells.put(cell, new Runs(seedsIn(all), merged(cell, List.of(), all))));
        }
        List<String> withinCell = plus(parts(), SEED);
        List<Row> result = new ArrayList<>();
        groupsWithout(over).forEach((key, group) -> {
            Runs runs = cells.get(without(withinCell, group.get(0).labels));
            if (runs != null && seedsIn(group) < runs.seeds) {
                // the marks of the missing runs say why
                result.add(
                        merged(key, Collections.<@Nullable Record>nCopies(metrics.size(), null), List.of(runs.marks)));
            } else {
                result.add(merged(key, reduce(group, reduction), group));
            }
        });
        return with(without(over, labels), metrics, result);
    }

    private List<@Nullable Record> reduce(List<Row> group, BiFunction<List<Measured>, Metric, Record> reduction) {
        List<List<Measured>> samples = new ArrayList<>();
        metrics.forEach(metric -> samples.add(new ArrayList<>(group.size())));
        for (Row row : group) {
            for (int column = 0; column < metrics.size(); column++) {
                Measured value = row.measured(column);
                if (value != null) {
                    samples.get(column).add(value);
                }
            }
        }
        List<@Nullable Record> values = new ArrayList<>();
        for (List<Measured> sample : samples) {
            values.add(sample.size() < group.size() ? null : reduction.apply(sample, metrics.get(values.size())));
        }
        return values;
    }

    private long seedsIn(List<Row> group) {
        int seed = labelOf(SEED);
        return group.stream().map(row -> row.labels.get(seed)).distinct().count();
    }

    /** Returns a row that has the verdicts and caveats of all rows of a group. */
    private static Row merged(List<String> labels, List<@Nullable Record> values, List<Row> group) {
        return new Row(labels, values, verdictOf(group)).withCaveat(caveatOf(group));
    }

    /** Returns each verdict of the rows once, a failure first. */
    public static String verdictOf(List<Row> group) {
        return union(group, Row::verdict);
    }

    /** Returns each caveat of the rows once. */
    public static String caveatOf(List<Row> group) {
        return union(group, Row::caveat);
    }

    private static String union(List<Row> group, Function<Row, String> mark) {
        return group.stream()
                .map(mark)
                .distinct()
                .flatMap(text -> Splitter.on(MARK_SEPARATOR).omitEmptyStrings().splitToList(text).stream())
                .distinct()
                .sorted(Comparator.comparing(word -> !word.equals(RunValues.FAILED)))
                .collect(Collectors.joining(MARK_SEPARATOR));
    }

    /** Returns a copy with a further column, which is computed at once. */
    public Frame withColumn(Metric column, Function<Row, @Nullable Measured> function) {
        requireByRun("metric=" + column);
        requireFreeName(
                column.name(), "metric=" + column + " must have another name: a column of the table has this one");
        List<@Nullable Measured> values = new ArrayList<>(rows.size());
        rows.forEach(row -> values.add(function.apply(row)));
        return with(labels, plus(metrics, column), ListView.of(rows.size(), i -> {
            Row row = rows.get(i);
            List<@Nullable Record> all = new ArrayList<>(row.values);
            all.add(values.get(i));
            return new Row(row.labels, all, row.verdict, row.caveat, row.ofRun);
        }));
    }

    private void requireByRun(String subject) {
        if (!isByRun()) {
            throw new InvalidInputException(subject + " must be computed from a table with a row for each seed, before"
                    + " means() or quantile(); this one has only the labels " + labels);
        }
    }

    private void requireFreeName(String name, String refusal) {
        if (labels.contains(name)
                || List.of(VERDICT, CAVEAT, NOTES).contains(name)
                || Lists.transform(metrics, Metric::name).contains(name)) {
            throw new InvalidInputException(refusal);
        }
    }

    public static <T extends @Nullable Object> List<T> plus(List<T> list, T item) {
        return Stream.concat(list.stream(), Stream.of(item)).toList();
    }

    /** Joins the verdicts or caveats that are not empty. */
    public static String marks(String... marks) {
        return Stream.of(marks).filter(mark -> !mark.isEmpty()).collect(Collectors.joining(MARK_SEPARATOR));
    }
}
