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
import org.jspecify.annotations.Nullable;

/**
 * A table as people and spreadsheets write it: cells between commas, semicolons, tabs or bars, in quotes or not, below a
 * line that names the columns. Above that line may be titles; empty lines and such as begin with # do not count, unless
 * nothing else names the columns or {@link #withHashRows} accepts them. A table may also be written in Markdown.
 */
@Internal
public final class Table implements Iterable<Table.Row> {

    private static final String SEPARATORS = ",;\t|";
    /** What a spreadsheet writes into the first line, before the separator. */
    private static final String DECLARATION = "sep=";

    private static final Pattern SPREADSHEET_ERROR = Pattern.compile("(?m)^#(N/A|NV|[A-Z0/]+[!?])[,;\t|]");

    private static final Pattern COMMENT = Pattern.compile("(?m)^[ \t]*#");
    /** What a layout wants to see below the line with the columns is among so many rows. */
    private static final int SEARCHED = 2_000;

    private static final int MOST_TITLES = 100;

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
     * A row.
     *
     * @param line where it begins, counted from 1 as editors do
     * @param cells its cells, without the blanks around them
     */
    public record Row(int line, List<String> cells) {}

    /** Knows the line that names the columns. */
    @FunctionalInterface
    public interface Layout {

        /** Whether a row names the columns, judged by it and the first rows below it. */
        boolean isHeader(List<Column> columns, List<Row> below);
    }

    /**
     * Finds the separator and the columns.
     *
     * @param rule what a table must have, for the message: {@code must name the columns ...}
     * @throws InvalidInputException if no line names the columns
     */
    public static Table open(NamedText text, Layout layout, String rule) {
        List<Table> tables = openAll(text, layout, rule);
        if (tables.size() > 1) {
            throw tables.get(1).refusedColumns("must not start a second table");
        }
        return tables.get(0);
    }

    /** As {@link #open}, but returns every table of a Markdown page. */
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
            throw text.refused(rows.hasNext() ? rows.next().line() : 1, rule);
        }
        // where no separator is in use, a comma is a decimal mark
        return best.columns.size() == 1 && separators.equals(SEPARATORS)
                ? new Table(best.text, ';', best.header)
                : best;
    }

    /** The text with one of its first comments as a line, for each: some programs write the names of columns into one. */
    private static Stream<NamedText> withLinesInComments(NamedText text) {
        return COMMENT.matcher(text.text())
                .results()
                .limit(MOST_TITLES)
                .map(comment -> new NamedText(
                        text.source(),
                        text.text().substring(0, comment.start()) + text.text().substring(comment.end())));
    }

    private static @Nullable Table widest(NamedText text, String separators, Layout layout) {
        Table best = null;
        for (int i = 0; i < separators.length(); i++) {
            char separator = separators.charAt(i);
            // one that is nowhere gives a table of one column, as the first does then
            Table table = i == 0 || text.text().indexOf(separator) >= 0 ? find(text, separator, layout) : null;
            if (table != null && (best == null || table.width > best.width)) {
                best = table;
            }
        }
        return best;
    }

    /** Errors of a spreadsheet at the start of a line would count as comments. */
    private static void requireNoErrors(NamedText text) {
        Matcher error = SPREADSHEET_ERROR.matcher(text.text());
        if (text.text().indexOf('#') >= 0 && error.find()) {
            int line = (int) text.text().substring(0, error.start()).lines().count() + 1;
            throw text.refused(line, "must not contain a spreadsheet error");
        }
    }

    /** The separators to try: the one that the first line declares, or all. */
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
            while (all.hasNext() && rows.size() < SEARCHED) {
                rows.add(all.next());
            }
        } catch (InvalidInputException e) {
            // told when the rows are read, if this is the separator
        }
        for (int i = 0; i < Math.min(MOST_TITLES, rows.size()); i++) {
            Table table = new Table(text, separator, rows.get(i));
            if (layout.isHeader(table.columns, rows.subList(i + 1, rows.size()))) {
                return table;
            }
        }
        return null;
    }

    /**
     * This table including the lines that start with # but are rows.
     *
     * @param hasValues whether a line with the right number of cells has the values of a row
     * @param mayStartWithHash whether the first cell of such a line is valid with its #
     */
    public Table withHashRows(Predicate<Row> hasValues, Predicate<Row> mayStartWithHash) {
        HashLines lines = HashLines.resolve(
                text, separator, header.line(), row -> hasAllCells(row) && hasValues.test(row), mayStartWithHash);
        return new Table(lines.text(), separator, header, lines.notes());
    }

    /** How the lines were read that could be rows or comments. */
    public List<String> notes() {
        return notes;
    }

    /** The names of all other columns, separated by commas; empty if there are none. */
    public String namesExcept(List<Column> read) {
        return columns.stream()
                .filter(column -> !read.contains(column) && !column.name().isEmpty())
                .map(Column::name)
                .collect(Collectors.joining(", "));
    }

    /** The columns, in order. */
    public List<Column> columns() {
        return List.copyOf(columns);
    }

    /**
     * The column of a name, or null if there is none.
     *
     * @param names the name without its unit, and synonyms; if the table has several, the first counts
     * @throws InvalidInputException if the table has it twice
     */
    public @Nullable Column column(List<String> names) {
        List<Column> found =
                columns.stream().filter(column -> names.contains(column.base())).toList();
        List<Column> exact = found.stream()
                .filter(column -> column.base().equals(names.get(0)))
                .toList();
        List<Column> chosen = exact.isEmpty() ? found : exact;
        if (chosen.size() > 1) {
            throw refused(
                    header,
                    "must not have both " + chosen.get(0).name() + " and "
                            + chosen.get(1).name() + ", which are synonyms");
        }
        return chosen.isEmpty() ? null : chosen.get(0);
    }

    /**
     * The rows below the columns, each with a cell for each column that has a name.
     *
     * @throws InvalidInputException on the way, naming the first row that has another number of cells
     */
    @Override
    public Iterator<Row> iterator() {
        CsvRowReader rows = new CsvRowReader(text, separator);
        while (rows.next().line() < header.line()) {
            // titles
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
                    throw refused(row, "must have " + width + " cells: " + headerText());
                }
                return row;
            }
        };
    }

    /** Refuses a row. */
    public InvalidInputException refused(Row row, String rule) {
        return text.refused(row.line(), rule);
    }

    /** Refuses the columns. */
    public InvalidInputException refusedColumns(String rule) {
        return text.refused(header.line(), rule);
    }

    /** Whether a cell can have a comma in it. */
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

    /** The columns as they stand in the text. */
    private String headerText() {
        return String.join(String.valueOf(separator), header.cells.subList(0, width));
    }
}
