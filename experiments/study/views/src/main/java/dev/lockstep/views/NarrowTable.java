package dev.lockstep.views;

import dev.lockstep.page.Table;
import dev.lockstep.page.TextWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lays out a table within a width, without dropping anything. Headers are wrapped first, and then text. Numbers are never wrapped:
 * if they do not fit, the last columns continue in a second table that repeats the columns which name the rows.
 */
final class NarrowTable {

    /** A space on each side of a cell. */
    private static final int PADDING = 2;

    private static final int MIN_TEXT_WIDTH = 16;

    private final Table table;
    private final int keys;
    private final int maxWidth;
    private final int[] widths;

    private NarrowTable(Table table, int keys, int maxWidth) {
        this.keys = keys;
        this.table = table;
        this.maxWidth = maxWidth;
        this.widths = columns()
                .map(column -> Math.max(header(column).length(), longestCell(column)))
                .toArray();
    }

    /** Returns the lines of a table whose first {@code keys} columns name its rows. */
    static List<String> lines(Table table, int keys, int maxWidth) {
        List<String> lines = new ArrayList<>();
        for (NarrowTable part : new NarrowTable(table, keys, maxWidth).parts()) {
            lines.add("");
            lines.addAll(part.lines());
        }
        return lines.subList(1, lines.size());
    }

    /** Like {@link #lines(Table, int, int)}, for a page, whose browser wraps the headers and the text. */
    static List<Table> tables(Table table, int keys, int maxWidth) {
        return new NarrowTable(table, keys, maxWidth)
                .parts().stream().map(part -> part.table).toList();
    }

    private List<NarrowTable> parts() {
        narrowTo(column -> Math.max(longestCell(column), longestWord(column)));
        narrowTo(column -> table.columns().get(column).isFigures()
                ? widths[column]
                : Math.max(longestWord(column), MIN_TEXT_WIDTH));
        if (fits() || widths.length <= keys + 1) {
            return List.of(this);
        }
        int middle = (keys + widths.length) / 2;
        return Stream.of(table.only(column -> column < middle), table.only(column -> column < keys || column >= middle))
                .flatMap(half -> new NarrowTable(half, keys, maxWidth).parts().stream())
                .toList();
    }

    private List<String> lines() {
        narrowTo(column -> 1);
        Map<Integer, Integer> padded = new TreeMap<>();
        columns().forEach(column -> padded.put(column, widths[column] + PADDING));
        return TextWriter.write(table, padded).lines().toList();
    }

    /** Narrows the column that has the most to spare, until the table fits or none has any. */
    private void narrowTo(IntUnaryOperator least) {
        int[] limits = columns().map(least).toArray();
        while (!fits()) {
            int widest = columns()
                    .boxed()
                    .max(Comparator.comparingInt(column -> widths[column] - limits[column]))
                    .orElseThrow();
            if (widths[widest] <= limits[widest]) {
                return;
            }
            widths[widest]--;
        }
    }

    private boolean fits() {
        return IntStream.of(widths).sum() + PADDING * widths.length <= maxWidth;
    }

    private IntStream columns() {
        return IntStream.range(0, table.columns().size());
    }

    private String header(int column) {
        return table.columns().get(column).header();
    }

    private int longestCell(int column) {
        return longest(
                table.rows().stream().flatMap(row -> row.get(column).text().lines()));
    }

    /** A path such as {@code options.heartbeatInterval} can be broken after a dot. */
    private int longestWord(int column) {
        return longest(Stream.of(header(column).split(" |(?<=\\.)(?=\\p{L})")));
    }

    private static int longest(Stream<String> texts) {
        return texts.mapToInt(String::length).max().orElse(0);
    }
}
