package dev.lockstep.results;

import com.google.common.collect.Lists;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.Suggestions;
import dev.lockstep.metric.MetricLabel;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Tone;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame.Row;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.NumericAxis;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations that change a table's labels and columns, or combine tables. None merges two rows unless it says so. */
@Internal
public final class Reshaping {

    private Reshaping() {}

    /** Returns whether a name is that of a label, a metric or a value of a label. */
    public static boolean hasName(Frame frame, String name) {
        return names(frame).contains(name);
    }

    private static Set<String> names(Frame frame) {
        Set<String> names = new LinkedHashSet<>(frame.labels());
        names.addAll(frame.shared().keySet());
        frame.metrics().forEach(metric -> names.addAll(Frame.plus(metric.aliases(), metric.name())));
        parameters(frame).forEach(label -> names.addAll(frame.valuesOf(label)));
        return names;
    }

    /** Returns the labels that tell cells apart. */
    private static List<String> parameters(Frame frame) {
        return frame.isByRun() ? frame.labels().subList(0, frame.labelOf(Frame.SEED)) : frame.labels();
    }

    /** Returns a copy that shows a label, a metric or a value under another name. Labels and metrics still answer to their own. */
    public static Frame rename(Frame frame, String old, String shown) {
        if (!hasName(frame, old)) {
            List<String> known = List.copyOf(names(frame));
            throw new InvalidInputException("name=" + old + " must be a label, a metric or a value of the table"
                    + Suggestions.didYouMean(old, known));
        } else if (shown.isBlank()) {
            throw new InvalidInputException("name=" + old + " must get a name that is not blank");
        } else if (frame.labels().contains(old) || frame.shared().containsKey(old)) {
            return frame.titled(old, shown);
        }
        for (Metric metric : frame.metrics()) {
            if (metric.name().equals(old) || metric.aliases().contains(old)) {
                String unit = MetricLabel.of(metric).unit();
                Metric titled =
                        metric.titled(unit.isEmpty() || shown.endsWith(")") ? shown : shown + " (" + unit + ")");
                List<Metric> metrics = frame.metrics().stream()
                        .map(other -> other.equals(metric) ? titled : other)
                        .toList();
                return frame.with(frame.labels(), metrics, frame.rows()).titled(metric.name(), shown);
            }
        }
        return renameValue(frame, old, shown).titled(old, shown);
    }

    private static Frame renameValue(Frame frame, String old, String shown) {
        List<String> parameters = parameters(frame);
        for (String label : parameters) {
            if (!old.equals(shown) && frame.valuesOf(label).containsAll(List.of(old, shown))) {
                throw new InvalidInputException(
                        "name=" + old + " must not become " + shown + ", which is another value of " + label);
            }
        }
        return relabelled(
                frame,
                frame.labels(),
                row -> IntStream.range(0, row.labels().size())
                        .mapToObj(i ->
                                i < parameters.size() && row.labels().get(i).equals(old)
                                        ? shown
                                        : row.labels().get(i))
                        .toList());
    }

    private static Frame relabelled(Frame frame, List<String> labels, Function<Row, List<String>> ofRow) {
        return frame.with(
                labels,
                frame.metrics(),
                frame.rows().stream()
                        .map(row -> row.withLabels(ofRow.apply(row)))
                        .toList());
    }

    /** Returns a copy with a further parameter instead of some others, which it must make unnecessary for telling rows apart. */
    public static Frame deriveLabel(Frame frame, String name, Function<Row, String> function, List<String> replaced) {
        requireNewLabel(frame, name);
        List<String> parameters = parameters(frame);
        for (String label : replaced) {
            if (!parameters.contains(label)) {
                throw new InvalidInputException("column=" + label + " must be one of " + parameters);
            }
        }
        int position = parameters.size() - Set.copyOf(replaced).size();
        BiFunction<List<String>, String, List<String>> inserted = (ofEachLabel, value) -> {
            List<String> kept = new ArrayList<>(frame.without(replaced, ofEachLabel));
            kept.add(position, value);
            return kept;
        };
        Frame derived = relabelled(
                frame, inserted.apply(frame.labels(), name), row -> inserted.apply(row.labels(), function.apply(row)));
        derived.groupsWithout(List.of()).forEach((labels, rows) -> {
            if (rows.size() > 1) {
                throw new InvalidInputException("label=" + name + " must tell the rows apart without " + replaced
                        + ", but several have " + labels);
            }
        });
        return derived;
    }

    private static void requireNewLabel(Frame frame, String name) {
        if (name.isBlank()
                || name.equals(Frame.SEED)
                || frame.labels().contains(name)
                || frame.metrics().stream().anyMatch(metric -> metric.name().equals(name))) {
            throw new InvalidInputException("label=" + name + " must be a name that no column of the table has");
        }
    }

    /** Returns the rows of several tables, with their names in a new first label. A parameter that one of them lacks is empty there. */
    public static Frame concat(String label, Map<String, Frame> parts) {
        Frame first = parts.values().iterator().next();
        Set<String> parameters = new LinkedHashSet<>();
        List<String> ofRun = first.without(parameters(first), first.labels());
        parts.forEach((name, part) -> {
            requireNewLabel(part, label);
            requireSameColumns(name, part, first);
            parameters.addAll(parameters(part));
        });
        List<String> labels = Stream.of(List.of(label), parameters, ofRun)
                .flatMap(Collection::stream)
                .toList();
        List<Row> rows = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        Set<String> notes = new LinkedHashSet<>();
        Map<String, String> titles = new LinkedHashMap<>();
        parts.forEach((name, part) -> {
            part.rows()
                    .forEach(row -> rows.add(row.withLabels(labels.stream()
                            .map(one -> one.equals(label) ? name : valueOf(part, row, one))
                            .toList())));
            part.problems().forEach(problem -> problems.add(name + ": " + problem));
            part.notes()
                    .forEach(note -> notes.add(
                            parts.values().stream()
                                            .allMatch(other -> other.notes().contains(note))
                                    ? note
                                    : name + ": " + note));
            part.titles().forEach(titles::putIfAbsent);
        });
        boolean haveSameFaults =
                parts.values().stream().allMatch(part -> part.faults().equals(first.faults()));
        return new Frame(
                first.title(),
                labels,
                first.metrics(),
                rows,
                problems,
                List.copyOf(notes),
                haveSameFaults ? first.faults() : List.of(),
                Map.of(),
                titles);
    }

    private static String valueOf(Frame frame, Row row, String label) {
        return frame.labels().contains(label)
                ? row.labels().get(frame.labelOf(label))
                : frame.shared().getOrDefault(label, "");
    }

    private static void requireSameColumns(String name, Frame part, Frame first) {
        Function<Frame, List<String>> columns = frame -> frame.metrics().stream()
                .map(metric -> new MetricLabel(
                                metric.name() + " in " + metric.unit(),
                                MetricLabel.of(metric).unit())
                        .title())
                .toList();
        Function<Frame, List<String>> ofRun = frame -> frame.without(parameters(frame), frame.labels());
        if (!columns.apply(part).equals(columns.apply(first))) {
            throw new InvalidInputException("table=" + name + " must have the metrics and units of the first, "
                    + columns.apply(first) + ", but has " + columns.apply(part));
        } else if (!ofRun.apply(part).equals(ofRun.apply(first))) {
            throw new InvalidInputException("table=" + name
                    + " must have rows like those of the first: both of seeds or both of means, and split alike");
        }
    }

    /** Returns the rows of the cells whose parameters pass a test. The seeds of a cell stay together, so that no mean omits any. */
    public static Frame filter(Frame frame, Predicate<UnaryOperator<String>> test) {
        List<Row> kept = frame.rows().stream()
                .filter(row -> test.test(label -> parameter(frame, row, label)))
                .toList();
        return frame.with(frame.labels(), frame.metrics(), kept);
    }

    /** Returns the value of a parameter in a row, also of one that all rows share. */
    public static String parameter(Frame frame, Row row, String label) {
        if (!parameters(frame).contains(label) && !frame.shared().containsKey(label)) {
            throw new InvalidInputException("column=" + label + " must be one of " + parameters(frame));
        }
        return valueOf(frame, row, label);
    }

    /**
     * Returns the means of the row with the highest mean of a metric, among those that differ only in a label. The values are absent if any
     * of those rows lacks the metric, because it might have been the highest. The label becomes a column of words, so that it splits no line.
     */
    public static Frame maximum(Frame table, String label, Metric metric) {
        Frame means = table.means();
        int column = means.columnOf(metric);
        int index = means.labelOf(label);
        List<Row> rows = new ArrayList<>();
        means.groupsWithout(List.of(label)).forEach((key, group) -> {
            Row best = highest(group, column, metric);
            Frame.Text place = best.values().get(column) == null
                    ? null
                    : new Frame.Text(best.labels().get(index), Tone.PLAIN);
            boolean isLargest = place != null
                    && NumericAxis.of(
                                    label,
                                    Lists.transform(group, row -> row.labels().get(index)))
                            .filter(tried -> best.labels()
                                    .get(index)
                                    .equals(tried.values().getLast()))
                            .isPresent();
            List<@Nullable Record> values = new ArrayList<>(best.values());
            values.add(place);
            rows.add(new Row(key, values, best.verdict())
                    .withCaveat(Frame.marks(
                            best.caveat(),
                            isLargest ? "highest at the largest value of " + label + " that was tried" : "")));
        });
        Metric places = Metric.number(label, Frame.WORDS)
                .titled(new FrameNames(means).heading(label).title());
        return means.with(means.without(List.of(label), means.labels()), Frame.plus(means.metrics(), places), rows);
    }

    private static Row highest(List<Row> group, int column, Metric metric) {
        Row best = group.get(0);
        Estimate highest = null;
        boolean mayBeHigher = false;
        for (Row row : group) {
            Estimate mean = row.estimate(column, metric);
            if (mean == null || (mean.bound() != null && !mean.isLowerBound())) {
                List<@Nullable Record> absent = Collections.nCopies(row.values().size(), null);
                return new Row(row.labels(), absent, Frame.verdictOf(group)).withCaveat(Frame.caveatOf(group));
            }
            mayBeHigher |= mean.isLowerBound();
            if (highest == null || mean.mean() > highest.mean()) {
                highest = mean;
                best = row;
            }
        }
        List<@Nullable Record> values = new ArrayList<>(best.values());
        if (mayBeHigher) {
            values.set(column, Objects.requireNonNull(highest).marked(Estimate.Bound.LOWER, highest.unreliable()));
        }
        return new Row(best.labels(), values, Frame.verdictOf(group)).withCaveat(best.caveat());
    }

    /** Divides each value by that of the run with the same seed in which a label has the reference value. */
    public static Frame relativeTo(Frame frame, String label, String reference) {
        if (!frame.isByRun() || label.equals(Frame.SEED)) {
            throw new InvalidInputException(
                    "a ratio must be computed from a table with a row for each seed, before means() or quantile(), and within a seed");
        }
        Map<List<String>, List<Row>> references = frame.where(label, reference).groupsWithout(List.of(label));
        String unit = " (ratio to " + new FrameNames(frame).rows(List.of(label), List.of(reference)) + ")";
        List<Metric> metrics = frame.metrics().stream()
                .map(metric -> Metric.number(metric.name(), "A ratio to " + label + "=" + reference + ".")
                        .titled(MetricLabel.of(metric).text() + unit))
                .toList();
        List<Row> rows = new ArrayList<>();
        for (Row row : frame.rows()) {
            List<Row> base = references.getOrDefault(frame.without(List.of(label), row.labels()), List.of());
            List<@Nullable Record> values = new ArrayList<>();
            for (int column = 0; column < metrics.size(); column++) {
                values.add(
                        base.isEmpty()
                                ? null
                                : ratio(row.measured(column), base.get(0).measured(column)));
            }
            List<Row> both = Frame.plus(base, row);
            rows.add(new Row(row.labels(), values, Frame.verdictOf(both)).withCaveat(Frame.caveatOf(both)));
        }
        Frame ratios = frame.with(frame.labels(), metrics, rows);
        for (Metric metric : metrics) {
            ratios = ratios.titled(
                    metric.name(),
                    MetricLabel.parse(frame.heading(metric.name())).text() + unit);
        }
        return ratios;
    }

    private static @Nullable Measured ratio(@Nullable Measured value, @Nullable Measured base) {
        if (value == null || base == null || base.isLowerBound() || !(base.value() > 0)) {
            return null;
        }
        double ratio = value.value() / base.value();
        double cliff = (value.cliff() + Math.abs(ratio) * base.cliff()) / base.value();
        return new Measured(ratio, value.isLowerBound(), cliff, value.dependsOnLeader() || base.dependsOnLeader());
    }

    /** Returns the means, with a column for each metric and value of a label. A verdict names the value to which it applies. */
    public static Frame spread(Frame table, String label) {
        Frame means = table.means();
        int index = means.labelOf(label);
        List<String> values = means.valuesOf(label);
        FrameNames names = new FrameNames(means);
        List<Metric> columns = new ArrayList<>();
        Frame headed = means;
        for (Metric metric : means.metrics()) {
            MetricLabel own = MetricLabel.of(metric);
            MetricLabel heading = MetricLabel.parse(means.heading(metric.name()));
            for (String value : values) {
                String shown = names.rows(List.of(label), List.of(value));
                String name = metric.name() + ":" + value;
                headed = headed.titled(name, new MetricLabel(heading.text() + ":" + value, heading.unit()).title());
                columns.add(Metric.of(name, metric.unit(), metric.definition())
                        .titled(new MetricLabel(Frame.marks(own.text(), shown), own.unit()).title()));
            }
        }
        List<Row> rows = new ArrayList<>();
        means.groupsWithout(List.of(label)).forEach((key, group) -> {
            List<@Nullable Record> cells = new ArrayList<>(Collections.<@Nullable Record>nCopies(columns.size(), null));
            for (Row row : group) {
                for (int column = 0; column < row.values().size(); column++) {
                    cells.set(
                            column * values.size() + values.indexOf(row.labels().get(index)),
                            row.values().get(column));
                }
            }
            String verdicts = group.stream()
                    .filter(row -> !row.verdict().isEmpty())
                    .sorted(Comparator.comparing(row -> !row.verdict().startsWith(RunValues.FAILED)))
                    .map(row -> row.verdict().replace(", ", " and ") + " for "
                            + row.labels().get(index))
                    .collect(Collectors.joining(", "));
            rows.add(new Row(key, cells, verdicts).withCaveat(Frame.caveatOf(group)));
        });
        return headed.with(means.without(List.of(label), means.labels()), columns, rows);
    }
}
