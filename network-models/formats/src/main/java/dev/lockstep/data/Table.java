package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * A lenient parser for delimited tables, whether handwritten or exported from a spreadsheet. Cells are optionally
 * quoted and separated by commas, semicolons, tabs or pipes. The header row may be preceded by titles. Empty lines are
 * skipped, as are lines that start with #, unless such a line is the only header or {@link #withHashRows} accepts it.
 * Markdown tables are also supported.
 */
@Internal
public final class Table implements Iterable<Table.Row> {

    private static final String SEPARATORS = ",;\t|";
    /** The prefix with which spreadsheets declare the separator on the first line. */
    private static final String DECLARATION = "sep=";

    private static final Pattern SPREADSHEET_ERROR = Pattern.compile("(?m)^#(N/A|NV|[A-Z0/]+[!?])[,;\t|]");

    private static final Pattern COMMENT = Pattern.compile("(?m)^[ \t]*#");
    /** The maximum number of rows examined to detect the header. */
    private static final int MAX_SEARCHED_ROWS = 2_000;

    private static final int MAX_TITLES = 100;

    private final NamedText text;
    private final char separator;
    private final Row header;
    private final List<Column> columns = new ArrayList<>();
    private final int width;
    private final List<String> notes;

    private Table(NamedText text, char separator, Row header) {
        this(text, separator, header, List.of());
    }

    private Table(NamedText text, char separator, Row header, List<String> notes) {
        this.notes = notes;
        this.text = text;
        this.separator = separator;
        this.header = header;
        int last = 0;
        for (String name : header.cells) {
            columns.add(Column.of(columns.size(), name));
            last = name.isEmpty() ? last : columns.size();
        }
        this.width = last;
    }

    /**
     * A row of the table.
     *
     * @param line the one-based line on which the row starts
     * @param cells the cells, with surrounding whitespace removed
     */
    public record Row(int line, List<String> cells) {}

    /** Recognizes the header row. */
    @FunctionalInterface
    public interface Layout {

        /** Returns whether a row is the header, given its columns and the first rows below it. */
        boolean isHeader(List<Column> columns, List<Row> below);
    }

    /**
     * Detects the separator and the header.
     *
     * @param rule the requirement to state in the error message, such as {@code must name the columns ...}
     * @throws InvalidInputException if there is no header
     */
    public static Table open(NamedText text, Layout layout, String rule) {
        List<Table> tables = openAll(text, layout, rule);
        if (tables.size() > 1) {
            throw tables.get(1).invalidHeader("must not start a second table");
        }
        return tables.get(0);
    }

    /** Like {@link #open}, but returns every table of a Markdown page. */
    public static List<Table> openAll(NamedText text, Layout layout, String rule) {
        requireNoErrors(text);
        List<NamedText> parts = MarkdownTables.in(text);
        if (parts.stream().allMatch(part -> find(part, '|', layout) == null)) {
            return List.of(open(text, declared(text.text()), layout, rule));
        }
        return parts.stream().map(part -> open(part, "|", layout, rule)).toList();
    }

    private static Table open(NamedText text, String separators, Layout layout, String rule) {
        Table best = Stream.concat(Stream.of(text), withLinesInComments(text))
                .map(read -> widest(read, separators, layout))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        if (best == null) {
            CsvRowReader rows = new CsvRowReader(text, separators.charAt(0));
            throw text.invalid(rows.hasNext() ? rows.next().line() : 1, rule);
        }
        // In a single-column table, a comma is a decimal separator.
        return best.columns.size() == 1 && separators.equals(SEPARATORS)
                ? new Table(best.text, ';', best.header)
                : best;
    }

    /**
     * Returns variants of the text, each with one of its first comments uncommented. Some programs write the header as
     * a comment.
     */
    private static Stream<NamedText> withLinesInComments(NamedText text) {
        return COMMENT.matcher(text.text())
                .results()
                .limit(MAX_TITLES)
                .map(comment -> new NamedText(
                        text.source(),
                        text.text().substring(0, comment.start()) + text.text().substring(comment.end())));
    }

    private static @Nullable Table widest(NamedText text, String separators, Layout layout) {
        Table best = null;
        for (int i = 0; i < separators.length(); i++) {
            char separator = separators.charAt(i);
            // A separator that does not occur yields a single column, which the first separator already covers.
            Table table = i == 0 || text.text().indexOf(separator) >= 0 ? find(text, separator, layout) : null;
            if (table != null && (best == null || table.width > best.width)) {
                best = table;
            }
        }
        return best;
    }

    /** Rejects spreadsheet errors such as #N/A at the start of a line, which would otherwise be skipped as comments. */
    private static void requireNoErrors(NamedText text) {
        Matcher error = SPREADSHEET_ERROR.matcher(text.text());
        if (text.text().indexOf('#') >= 0 && error.find()) {
            int line = (int) text.text().substring(0, error.start()).lines().count() + 1;
            throw text.invalid(line, "must not contain a spreadsheet error");
        }
    }

    /** Returns the separators to try: the one declared on the first line, or else all of them. */
    private static String declared(String text) {
        String first = text.substring(0, text.indexOf('\n')).replace("\"", "").strip();
        boolean isDeclared = first.toLowerCase(Locale.ROOT).startsWith(DECLARATION);
        if (isDeclared && first.length() > DECLARATION.length()) {
            return first.substring(DECLARATION.length(), DECLARATION.length() + 1);
        }
        return isDeclared ? "\t" : SEPARATORS;
    }

    private static @Nullable Table find(NamedText text, char separator, Layout layout) {
        List<Row> rows = new ArrayList<>();
        try {
            CsvRowReader all = new CsvRowReader(text, separator);
            while (all.hasNext() && rows.size() < MAX_SEARCHED_ROWS) {
                rows.add(all.next());
            }
        } catch (InvalidInputException e) {
            // If this is the right separator, the error is reported when the rows are read.
        }
        for (int i = 0; i < Math.min(MAX_TITLES, rows.size()); i++) {
            Table table = new Table(text, separator, rows.get(i));
            if (layout.isHeader(table.columns, rows.subList(i + 1, rows.size()))) {
                return table;
            }
        }
        return null;
    }

    /**
     * Returns this table including the data rows that start with #.
     *
     * @param hasValues whether a line with the right number of cells has the values of a row
     * @param mayStartWithHash whether the first cell of such a line is valid including its #
     */
    public Table withHashRows(Predicate<Row> hasValues, Predicate<Row> mayStartWithHash) {
        HashLines lines = HashLines.resolve(
                text, separator, header.line(), row -> hasAllCells(row) && hasValues.test(row), mayStartWithHash);
        return new Table(lines.text(), separator, header, lines.notes());
    }

    /** Returns notes on how lines that could be either rows or comments were interpreted. */
    public List<String> notes() {
        return notes;
    }

    /** Returns the comma-separated names of the columns that are not in {@code read}, or the empty string. */
    public String namesExcept(List<Column> read) {
        return columns.stream()
                .filter(column -> !read.contains(column) && !column.name().isEmpty())
                .map(Column::name)
                .collect(Collectors.joining(", "));
    }

    /** Returns the columns that are not in {@code read} and have any cell that is not empty. */
    public List<Column> filledExcept(List<Column> read) {
        return columns.stream()
                .filter(column ->
                        !read.contains(column) && cells(column).findAny().isPresent())
                .toList();
    }

    /** Returns the cells of a column that are not empty. */
    public Stream<String> cells(Column column) {
        return StreamSupport.stream(spliterator(), false)
                .flatMap(row -> row.cells().stream().skip(column.index()).limit(1))
                .filter(cell -> !cell.isEmpty());
    }

    /** Returns the columns in order. */
    public List<Column> columns() {
        return List.copyOf(columns);
    }

    /**
     * Returns the column with one of the given names, or null if there is none.
     *
     * @param names the name without a unit, followed by its synonyms; the first name takes precedence
     * @throws InvalidInputException if the match is ambiguous
     */
    public @Nullable Column column(List<String> names) {
        List<Column> found =
                columns.stream().filter(column -> names.contains(column.base())).toList();
        List<Column> exact = found.stream()
                .filter(column -> column.base().equals(names.get(0)))
                .toList();
        List<Column> chosen = exact.isEmpty() ? found : exact;
        if (chosen.size() > 1) {
            throw invalid(
                    header,
                    "must not have both " + chosen.get(0).name() + " and "
                            + chosen.get(1).name() + ", which are synonyms");
        }
        return chosen.isEmpty() ? null : chosen.get(0);
    }

    /**
     * Iterates over the rows below the header. Each row has a cell for every named column.
     *
     * @throws InvalidInputException during iteration, at the first row with a different number of cells
     */
    @Override
    public Iterator<Row> iterator() {
        CsvRowReader rows = new CsvRowReader(text, separator);
        while (rows.next().line() < header.line()) {
            // Skip the titles.
        }
        return new Iterator<>() {

            @Override
            public boolean hasNext() {
                return rows.hasNext();
            }

            @Override
            public Row next() {
                Row row = rows.next();
                if (!hasAllCells(row)) {
                    throw invalid(row, "must have " + width + " cells: " + headerText());
                }
                return row;
            }
        };
    }

    /** Returns an exception that rejects a row. */
    public InvalidInputException invalid(Row row, String rule) {
        return text.invalid(row.line(), rule);
    }

    /** Returns an exception that rejects the header. */
    public InvalidInputException invalidHeader(String rule) {
        return text.invalid(header.line(), rule);
    }

    /** Returns whether a cell can contain a comma. */
    boolean mayHaveCommas() {
        return separator != ',' || text.text().indexOf('"') >= 0;
    }

    private boolean hasAllCells(Row row) {
        int size = row.cells().size();
        return size == width || (size > width && isEmptyFrom(row, columns.size()));
    }

    private static boolean isEmptyFrom(Row row, int from) {
        return row.cells().stream().skip(from).allMatch(String::isEmpty);
    }

    /** Returns the header as written. */
    private String headerText() {
        return String.join(String.valueOf(separator), header.cells.subList(0, width));
    }
}
