package dev.lockstep.results;

import dev.lockstep.node.Internal;
import dev.lockstep.page.Tone;
import dev.lockstep.protocol.Metric;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Measured;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Builds a {@link Frame} that has a row for each item, column by column. */
@Internal
public final class FrameBuilder<T> {

    private final List<T> items;
    private final List<String> labels = new ArrayList<>();
    private final List<Function<T, String>> labelTexts = new ArrayList<>();
    private final List<Metric> metrics = new ArrayList<>();
    private final List<Function<T, @Nullable Record>> values = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private Function<T, String> verdict = item -> "";
    private Function<T, String> caveat = item -> "";

    private BiFunction<T, String, @Nullable Measured> ofRun = (item, name) -> null;

    FrameBuilder(Collection<T> items) {
        this.items = List.copyOf(items);
    }

    /** Adds a column that identifies the rows. A chart can have it on an axis. */
    public FrameBuilder<T> label(String name, Function<T, ?> text) {
        labels.add(name);
        labelTexts.add(item -> String.valueOf(text.apply(item)));
        return this;
    }

    /** Adds several such columns, such as the parameters of a grid. */
    public FrameBuilder<T> labels(List<String> names, Function<T, List<String>> texts) {
        IntStream.range(0, names.size())
                .forEach(i -> label(names.get(i), item -> texts.apply(item).get(i)));
        return this;
    }

    /**
     * Adds a column of numbers.
     *
     * @param value returns a {@link Number}, {@link Measured} or {@link Estimate}, an optional one, null, or {@link Frame.Text} in their place
     */
    public FrameBuilder<T> number(Metric metric, Function<T, ? extends @Nullable Object> value) {
        metrics.add(metric);
        values.add(item -> valueOf(value.apply(item)));
        return this;
    }

    /** Adds a column of numbers that no run measures. JSON and CSV have its name, and people see a title such as {@code passes (op/s)}. */
    public FrameBuilder<T> number(String name, String title, Function<T, ? extends @Nullable Object> value) {
        return number(Metric.number(name, "").titled(title), value);
    }

    /** Adds a column of numbers for each metric. */
    public FrameBuilder<T> numbers(List<Metric> columns, BiFunction<T, Metric, ? extends @Nullable Object> value) {
        columns.forEach(metric -> number(metric, item -> value.apply(item, metric)));
        return this;
    }

    /** Adds a column of words, unless all are empty. */
    public FrameBuilder<T> text(String name, String title, Function<T, String> text) {
        return text(name, title, text, item -> Tone.PLAIN);
    }

    /** Like {@link #text(String, String, Function)}, for words that are good or bad. */
    public FrameBuilder<T> text(String name, String title, Function<T, String> text, Function<T, Tone> tone) {
        if (!items.stream().map(text).allMatch(String::isEmpty)) {
            metrics.add(Metric.number(name, Frame.WORDS).titled(title));
            values.add(item -> new Frame.Text(text.apply(item), tone.apply(item)));
        }
        return this;
    }

    /** Marks the rows whose runs did not pass, with the words of {@code RunValues}. */
    public FrameBuilder<T> verdict(Function<T, String> mark) {
        verdict = mark;
        return this;
    }

    /** Marks the rows whose values have a limited meaning. */
    public FrameBuilder<T> caveat(Function<T, String> mark) {
        caveat = mark;
        return this;
    }

    /** Sets the other metrics of a row's run, from which a user can derive a column. */
    public FrameBuilder<T> ofRun(BiFunction<T, String, @Nullable Measured> byName) {
        ofRun = byName;
        return this;
    }

    /** Adds lines to the legend. */
    public FrameBuilder<T> notes(List<String> lines) {
        notes.addAll(lines);
        return this;
    }

    public FrameBuilder<T> note(String line) {
        return notes(List.of(line));
    }

    public Frame build() {
        return new Frame(
                "",
                List.copyOf(labels),
                List.copyOf(metrics),
                items.stream().map(this::row).toList(),
                List.of(),
                List.copyOf(notes),
                List.of());
    }

    private Frame.Row row(T item) {
        List<@Nullable Record> ofRow = new ArrayList<>();
        values.forEach(value -> ofRow.add(value.apply(item)));
        return new Frame.Row(
                labelTexts.stream().map(text -> text.apply(item)).toList(),
                ofRow,
                verdict.apply(item),
                caveat.apply(item),
                name -> ofRun.apply(item, name));
    }

    /** A number that is not finite, such as a ratio to zero, is absent. */
    private static @Nullable Record valueOf(@Nullable Object value) {
        if (value instanceof Optional<?> optional) {
            return valueOf(optional.orElse(null));
        } else if (value instanceof OptionalDouble optional) {
            return valueOf(optional.orElse(Double.NaN));
        } else if (value instanceof Number number) {
            return Double.isFinite(number.doubleValue()) ? Measured.of(number) : null;
        } else if (value == null
                || value instanceof Measured
                || value instanceof Estimate
                || value instanceof Frame.Text
                || value instanceof Frame.Remarked) {
            return (Record) value;
        }
        throw new IllegalStateException("value=" + value + " must be a number");
    }
}
