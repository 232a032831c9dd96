package dev.lockstep.views;

import com.google.common.collect.Lists;
import com.google.common.io.MoreFiles;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Block;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameNames;
import dev.lockstep.results.FrameText;
import dev.lockstep.results.TextTable;
import dev.lockstep.store.AtomicFiles;
import dev.lockstep.sweep.CsvRows;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Measured;
import dev.lockstep.views.chart.PlotNotes;
import dev.lockstep.views.page.PageFile;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Writes a {@link Frame} as text, CSV, LaTeX or a page. The last columns have the verdicts and the caveats, if any row has one. */
@Internal
public final class FrameFiles {

    private FrameFiles() {}

    public static String extension(Path file) {
        return MoreFiles.getFileExtension(file).toLowerCase(Locale.ROOT);
    }

    /** Returns the legend and the rows, for a page. */
    public static List<Block> blocks(Frame frame) {
        return FramePage.rows(frame);
    }

    /** Returns whether a file is for a table alone. */
    public static boolean isTable(Path file) {
        return Set.of("csv", "tex").contains(extension(file));
    }

    /**
     * Writes a table atomically, and returns the notes that it has only in comments.
     *
     * @param isQuery whether a CSV file has only labels and values, as that of a query does
     */
    public static List<String> write(Frame frame, Path file, boolean isQuery) {
        switch (extension(file)) {
            case "csv" -> writeCsv(frame, file, isQuery);
            case "tex" -> {
                return writeLatex(frame, file);
            }
            case "html", "md" -> PageFile.write(FramePage.of(frame), file);
            default ->
                throw new InvalidInputException("file=" + file + " must end in .csv or .tex for the rows, or in .html"
                        + " or .md for charts; plot and cdf make figures");
        }
        return List.of();
    }

    /** Like a figure, the table shows only its data, verdicts and marks. What its caption may have to say is in comments. */
    private static List<String> writeLatex(Frame frame, Path file) {
        List<String> notes = Stream.concat(
                        PlotNotes.caveats(frame).stream(),
                        FrameText.legend(frame).stream().skip(frame.problems().size()))
                .toList();
        Frame named = new FrameNames(frame).applied();
        Frame shown =
                named.with(named.labels(), named.metrics(), Lists.transform(named.rows(), row -> row.withCaveat("")));
        AtomicFiles.write(file, LatexTable.of(FrameText.table(shown).toTable(), frame.problems(), notes));
        return notes;
    }

    /** CSV has no legend, so a problem that is in no row becomes the verdict of all. */
    private static Function<Frame.Row, String> verdictInCsv(Frame frame) {
        if (frame.problems().isEmpty()
                || frame.rows().stream().anyMatch(row -> !row.verdict().isEmpty())) {
            return Frame.Row::verdict;
        }
        String ofAll = "whole study: " + frame.problems().get(0);
        return row -> ofAll;
    }

    /** The first row has all problems and notes, which could be too long to repeat. */
    private static void writeCsv(Frame frame, Path file, boolean isBare) {
        List<FrameText.Words> marks = isBare ? List.of() : FrameText.marks(frame, verdictInCsv(frame));
        List<String> notes = isBare
                ? List.of()
                : Stream.concat(frame.problems().stream(), frame.notes().stream())
                        .toList();
        List<String> suffixes = frame.isByRun() ? List.of("") : List.of("", "Low95", "High95", "Mark");
        AtomicFiles.write(file, channel -> {
            Writer writer = new OutputStreamWriter(Channels.newOutputStream(channel), StandardCharsets.UTF_8);
            CsvRows csv = new CsvRows(writer);
            frame.labels().forEach(label -> csv.add(frame.heading(label)));
            for (int column = 0; column < frame.metrics().size(); column++) {
                String name = frame.heading(frame.metrics().get(column).name());
                (frame.isText(column) ? List.of("") : suffixes).forEach(suffix -> csv.add(name + suffix));
            }
            marks.forEach(column -> csv.add(column.header()));
            (notes.isEmpty() ? csv : csv.add(Frame.NOTES)).endRow();
            String unwritten = String.join(" | ", notes);
            for (Frame.Row row : frame.rows()) {
                row.labels().forEach(csv::add);
                addValues(csv, frame, row);
                marks.forEach(column -> csv.add(column.text().apply(row)));
                (notes.isEmpty() ? csv : csv.add(unwritten)).endRow();
                unwritten = "";
            }
            csv.flush();
        });
    }

    private static void addValues(CsvRows csv, Frame frame, Frame.Row row) {
        for (int column = 0; column < frame.metrics().size(); column++) {
            if (row.values().get(column) instanceof Frame.Text text) {
                (frame.isText(column) || frame.isByRun()
                                ? csv
                                : csv.add(null).add(null).add(null))
                        .add(text.text());
                continue;
            } else if (frame.isByRun()) {
                Measured one = row.measured(column);
                csv.add(one == null ? null : LowerBound.when(one.isLowerBound(), one.value()));
                continue;
            }
            Estimate mean = row.estimate(column, frame.metrics().get(column));
            if (mean == null) {
                csv.add(null).add(null).add(null).add(null);
            } else {
                csv.add(mean.bound() == Estimate.Bound.UNKNOWN ? null : (Double) mean.mean());
                csv.add(mean.low()).add(mean.high()).add(mark(mean));
            }
        }
    }

    /** Returns the word for a bound or an unreliable interval in CSV and JSON, or an empty string. */
    static String mark(Estimate estimate) {
        Estimate.Bound bound = estimate.bound();
        if (bound == null) {
            return estimate.intervalMark().isEmpty() ? "" : "unreliable";
        }
        return switch (bound) {
            case LOWER -> "lowerBound";
            case UPPER -> "upperBound";
            case UNKNOWN -> "unknown";
        };
    }

    /** Returns the rows as aligned text, followed by the legend. */
    public static String text(Frame frame) {
        return text(FrameText.table(frame, metric -> frame.heading(metric.name()), true), FrameText.legend(frame));
    }

    /** Returns only the labels and values as aligned text, followed by some lines. */
    public static String bareText(Frame frame, List<String> lines) {
        return text(FrameText.table(frame, Metric::name, false), lines);
    }

    private static String text(TextTable table, List<String> lines) {
        return String.join("\n", Lists.asList(table.toString().stripTrailing(), lines.toArray(String[]::new)));
    }
}
