package dev.lockstep.page;

import dev.lockstep.node.Internal;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * A table. To convert a terminal table, use {@code TextTable.toTable()}.
 *
 * @param columns the columns, from left to right
 * @param rows the rows, each with one cell per column
 */
public record Table(List<Column> columns, List<List<Cell>> rows) implements Block {

    /**
     * Creates a table.
     *
     * @throws IllegalArgumentException unless each row has exactly one cell per column
     */
    public Table {
        columns = List.copyOf(columns);
        rows = rows.stream().map(List::copyOf).toList();
        for (List<Cell> row : rows) {
            if (row.size() != columns.size()) {
                throw new IllegalArgumentException(
                        "row=" + row + " must have a cell for each of the " + columns.size() + " columns");
            }
        }
    }

    /** Returns a copy with only some columns, by their index. */
    @Internal
    public Table only(IntPredicate isKept) {
        List<Integer> kept =
                IntStream.range(0, columns.size()).filter(isKept).boxed().toList();
        return new Table(
                kept.stream().map(columns::get).toList(),
                rows.stream().map(row -> kept.stream().map(row::get).toList()).toList());
    }

    /** Returns a table whose cells have a neutral tone. */
    public static Table of(List<Column> columns, List<List<String>> rows) {
        return new Table(
                columns,
                rows.stream().map(row -> row.stream().map(Cell::of).toList()).toList());
    }
}
