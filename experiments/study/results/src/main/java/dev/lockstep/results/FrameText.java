package dev.lockstep.results;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.metric.MetricLabel;
import dev.lockstep.metric.Metrics;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Cell;
import dev.lockstep.page.Tone;
import dev.lockstep.protocol.Metric;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.EstimateText;
import dev.lockstep.sweep.Measured;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Words the values, marks and legend of a {@link Frame}. Text, pages and LaTeX all show these words, so they cannot disagree. */
@Internal
public final class FrameText {

    /** A label such as {@code 5}, {@code 0.1} or {@code 20ms}. */
    private static final Pattern QUANTITY = Pattern.compile("(-?\\d[\\d.,]*[\\p{L}%/]*)?");

    private static final Metric OFFERED = Metric.number(Frame.OFFERED, "").titled("offered (op/s)");

    /** These are lower bounds only in an epidemic, whose work follows the response. */
    private static final List<String> COSTS = List.of(
            Metrics.MESSAGES_PER_OPERATION.name(),
            Metrics.BYTES_PER_OPERATION.name(),
            Metrics.CPU_PER_OPERATION.name());

    /** A column of words about each row. */
    public record Words(String header, Function<Frame.Row, String> text) {}

    private FrameText() {}

    /** Returns the table with the titles of its metrics. The last columns have the verdicts and the caveats, if any row has one. */
    public static TextTable table(Frame frame) {
        return table(frame, metric -> title(frame, metric), true);
    }

    /** Returns the title of a column, or its name if an earlier column has that title. */
    public static String title(Frame frame, Metric metric) {
        String title = MetricLabel.of(metric).title();
        return frame.metrics().stream()
                        .takeWhile(other -> !other.equals(metric))
                        .anyMatch(other -> MetricLabel.of(other).title().equals(title))
                ? metric.name()
                : title;
    }

    /** Like {@link #table(Frame)}, with other headers, and optionally without the marks. */
    public static TextTable table(Frame frame, Function<Metric, String> header, boolean isMarked) {
        List<Words> marks = isMarked ? marks(frame, Frame.Row::verdict) : List.of();
        TextTable table = new TextTable();
        for (int i = 0; i < frame.labels().size(); i++) {
            int column = i;
            boolean isNumeric = frame.rows().stream()
                    .allMatch(row -> QUANTITY.matcher(row.labels().get(column)).matches());
            String heading = frame.heading(frame.labels().get(i));
            String name = heading.equals(Frame.OFFERED) ? header.apply(OFFERED) : heading;
            table = isNumeric ? table.figures(name) : table.text(name);
        }
        table.keyed();
        for (int i = 0; i < frame.metrics().size(); i++) {
            String title = header.apply(frame.metrics().get(i));
            table = frame.isText(i) ? table.text(title) : table.figures(title);
        }
        marks.stream().map(Words::header).forEach(table::text);
        List<EstimateText.Compared> formats = IntStream.range(0, frame.metrics().size())
                .mapToObj(column -> format(frame, column))
                .toList();
        for (Frame.Row row : frame.rows()) {
            List<Cell> cells = new ArrayList<>();
            row.labels().forEach(label -> cells.add(Cell.of(Wrapping.oneLine(label))));
            for (int i = 0; i < formats.size(); i++) {
                Record value = row.values().get(i);
                cells.add(
                        value instanceof Frame.Text text
                                ? new Cell(text.text(), text.tone())
                                : Cell.of(number(value, formats.get(i))));
            }
            marks.forEach(column -> cells.add(new Cell(
                    column.text.apply(row), column.header.equals(Frame.VERDICT) ? tone(row.verdict()) : Tone.PLAIN)));
            table.row(cells.toArray(Cell[]::new));
        }
        return table;
    }

    private static EstimateText.Compared format(Frame frame, int column) {
        List<Estimate> means = new ArrayList<>();
        for (Frame.Row row : frame.rows()) {
            Record value = row.values().get(column);
            if ((value instanceof Frame.Remarked one ? one.mean() : value) instanceof Estimate mean) {
                means.add(mean);
            }
        }
        return EstimateText.among(means);
    }

    private static Tone tone(String verdict) {
        return verdict.isEmpty() ? Tone.PLAIN : verdict.startsWith(RunValues.FAILED) ? Tone.BAD : Tone.WARNING;
    }

    /** Returns the columns of verdicts and of caveats, unless they are empty. */
    public static List<Words> marks(Frame frame, Function<Frame.Row, String> verdict) {
        return Stream.of(new Words(Frame.VERDICT, verdict), new Words(Frame.CAVEAT, Frame.Row::caveat))
                .filter(column -> frame.rows().stream()
                        .anyMatch(row -> !column.text.apply(row).isEmpty()))
                .toList();
    }

    /** Formats a {@link Measured}, an {@link Estimate} or an absent value. */
    private static String number(@Nullable Record value, EstimateText.Compared format) {
        if (value instanceof Frame.Remarked one) {
            return format.of(one.mean()) + (one.remark().isEmpty() ? "" : " (" + one.remark() + ")");
        }
        if (!(value instanceof Measured one)) {
            return format.of((Estimate) value);
        }
        // an availability of 0.99996 must not read as 1
        double number = one.value();
        return (one.isLowerBound() ? ReportNumbers.ABOVE : "")
                + (NumberFormats.isInteger(number)
                        ? NumberFormats.integer((long) number)
                        : number > 0.9999 && number < 1
                                ? EstimateText.of(new Estimate(1, number, null, null, null, 1.0))
                                : NumberFormats.significant(number, 4));
    }

    /** Returns the problems, the notes, and the meaning of the intervals and marks that occur. */
    public static List<String> legend(Frame frame) {
        List<Estimate> marked = new ArrayList<>();
        Set<Integer> withBound = new HashSet<>();
        Set<String> otherBounds = new LinkedHashSet<>();
        for (Frame.Row row : frame.rows()) {
            for (int column = 0; column < frame.metrics().size(); column++) {
                Metric metric = frame.metrics().get(column);
                boolean isCost = COSTS.contains(metric.name());
                // one bound of a column is enough, of up to millions
                Estimate own = isCost || !metric.title().isEmpty() ? row.estimate(column, metric) : null;
                if (own != null && own.isLowerBound()) {
                    otherBounds.add(
                            isCost
                                    ? "above: a cost per operation is a lower bound, because updates were still spreading when a run ended"
                                    : "above: only a lower bound");
                } else if (!(row.values().get(column) instanceof Measured one)
                        || (one.isLowerBound() && withBound.add(column))) {
                    Optional.ofNullable(row.estimate(column, metric)).ifPresent(marked::add);
                }
            }
        }
        List<String> lines = new ArrayList<>(frame.problems());
        lines.addAll(frame.notes());
        lines.addAll(DeadlineText.legend(frame, frame.metrics()));
        if (frame.isOfQuantiles() && marked.stream().anyMatch(estimate -> estimate.halfWidth() != null)) {
            lines.add("a range is the 95 % confidence interval of the quantile");
        }
        lines.addAll(frame.isOfQuantiles() ? EstimateText.marks(marked) : EstimateText.legend(marked));
        lines.addAll(otherBounds);
        return lines;
    }
}
