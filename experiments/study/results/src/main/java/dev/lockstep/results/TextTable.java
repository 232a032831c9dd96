package dev.lockstep.results;

import dev.lockstep.node.Internal;
import dev.lockstep.page.Cell;
import dev.lockstep.page.Column;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Table;
import dev.lockstep.page.TextWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Builds a table, column by column and then row by row. {@link #toString} renders it as text. */
public final class TextTable {

    private final List<Column> columns = new ArrayList<>();
    private final Map<Integer, Integer> maxWidths = new HashMap<>();
    private final List<List<Cell>> rows = new ArrayList<>();
    private int keyColumns = 1;

    /** Adds a text column. */
    public TextTable text(String header) {
        columns.add(Column.text(header));
        return this;
    }

    /** Adds a text column whose cells wrap at {@code maxWidth} characters in text output. */
    public TextTable text(String header, int maxWidth) {
        maxWidths.put(columns.size(), maxWidth);
        return text(header);
    }

    public TextTable text(String... headers) {
        Stream.of(headers).map(Column::text).forEach(columns::add);
        return this;
    }

    /** Adds a numeric column. */
    public TextTable figures(String header) {
        columns.add(Column.figures(header));
        return this;
    }

    public TextTable figures(String... headers) {
        Stream.of(headers).map(Column::figures).forEach(columns::add);
        return this;
    }

    /** Adds a row with a cell for each column. */
    public TextTable row(String... cells) {
        rows.add(Stream.of(cells).map(Cell::of).toList());
        return this;
    }

    /** Adds a row whose cells have a tone. */
    public TextTable row(Cell... cells) {
        rows.add(List.of(cells));
        return this;
    }

    /** Declares that the columns so far name the rows. By default, only the first does. */
    public TextTable keyed() {
        keyColumns = columns.size();
        return this;
    }

    /** Returns the first row, with each cell labelled by its header. */
    public Facts firstRow() {
        return new Facts(
                IntStream.range(0, columns.size())
                        .mapToObj(i -> new Fact(
                                columns.get(i).header(), rows.get(0).get(i).text()))
                        .toList(),
                true);
    }

    public int keyColumns() {
        return keyColumns;
    }

    public boolean isEmpty() {
        return rows.isEmpty() || columns.isEmpty();
    }

    /** Returns the table as a block of a page. */
    public Table toTable() {
        return new Table(columns, rows);
    }

    /** Like {@link #toTable}, but rows may differ in length: missing cells and headers are blank. */
    @Internal
    public Table toPaddedTable() {
        int width = rows.stream().mapToInt(List::size).reduce(columns.size(), Math::max);
        return new Table(
                padded(columns, width, Column.figures("")),
                rows.stream().map(row -> padded(row, width, Cell.of(""))).toList());
    }

    /** Renders the table as text. Rows may differ in length: missing cells and headers are blank. */
    @Override
    public String toString() {
        return columns.isEmpty() ? "" : TextWriter.write(toPaddedTable(), maxWidths);
    }

    private static <T> List<T> padded(List<T> items, int size, T blank) {
        return Stream.concat(items.stream(), Collections.nCopies(size - items.size(), blank).stream())
                .toList();
    }
}
