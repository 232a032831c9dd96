package dev.lockstep.network;

import dev.lockstep.data.Column;
import dev.lockstep.data.Table;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The layout of a table with a row for each source region and a column for each destination. */
final class RegionGrid {

    /** A unit must be in brackets: neither East US nor east_us is in microseconds. */
    private static final Pattern BRACKETED_UNIT = Pattern.compile("(.*?)\\s*[(\\[](s|ms|us|\u00B5s|\u03BCs|ns)[)\\]]");

    private static final Pattern NUMBER = Pattern.compile("[\\d.,]+");

    private static final Pattern ONE_WAY = Pattern.compile("(^|_)(one_?way|1_?way|owd)");
    private static final Pattern ROUND_TRIP = Pattern.compile("(^|_)(rtt|round_?trip)");

    private final List<Column> columns;
    private final List<Table.Row> rows;
    private final Column sources;
    private final RegionNames rowNames = new RegionNames();

    private RegionGrid(List<Column> columns, List<Table.Row> rows, Column sources) {
        this.columns = columns;
        this.rows = rows;
        this.sources = sources;
        rows.stream()
                .filter(row -> row.cells().size() > sources.index())
                .map(this::source)
                .filter(cell -> !cell.isEmpty() && !NUMBER.matcher(cell).matches())
                .forEach(rowNames::add);
    }

    /**
     * Finds the first column whose cells name at least half of the other columns, and returns the grid with that source
     * column. Returns null if there is none.
     */
    static @Nullable RegionGrid find(List<Column> columns, List<Table.Row> rows) {
        if (columns.size() < 2
                || columns.stream()
                        .anyMatch(column -> NUMBER.matcher(column.name()).matches())) {
            return null;
        }
        for (Column sources : columns) {
            RegionGrid grid = new RegionGrid(columns, rows, sources);
            long found = grid.named().stream().filter(grid::hasRow).count();
            if (found > 0 && 2 * found >= grid.named().size()) {
                return grid;
            }
        }
        return null;
    }

    /** Returns the column that contains the source regions. */
    Column sources() {
        return sources;
    }

    /** Returns whether the corner cell says that the times are one-way delays. */
    boolean isOneWay() {
        return ONE_WAY.matcher(sources.base()).find()
                && !ROUND_TRIP.matcher(sources.base()).find();
    }

    String source(Table.Row row) {
        return row.cells().get(sources.index());
    }

    /**
     * Returns the columns that represent regions, as opposed to remarks: those with a row of the same name or a numeric
     * cell.
     */
    List<Column> destinations() {
        return named().stream()
                .filter(column -> hasRow(column)
                        || rows.stream()
                                .map(row -> row.cells().get(column.index()))
                                .anyMatch(cell -> !cell.isEmpty() && Character.isDigit(cell.charAt(0))))
                .toList();
    }

    /** Returns a column's region, using the spelling of the matching row if there is one. */
    String destination(Column column) {
        Matcher unit = BRACKETED_UNIT.matcher(column.name());
        String name = hasOwnUnit(column) && unit.matches() ? unit.group(1) : column.name();
        String row = rowNames.find(name);
        return row == null ? name : row;
    }

    /** Returns a column's unit in nanoseconds, taken from its header or the corner cell, or 0 if neither states one. */
    long unitNanos(Column column) {
        if (hasOwnUnit(column)) {
            return column.unitNanos();
        }
        String corner = sources.name();
        if (corner.endsWith("US") || corner.endsWith("US)")) {
            return 0;
        }
        return sources.unitNanos() == 0 ? Column.nanosOf(sources.base()) : sources.unitNanos();
    }

    private boolean hasOwnUnit(Column column) {
        return BRACKETED_UNIT.matcher(column.name()).matches() && rowNames.find(column.name()) == null;
    }

    private boolean hasRow(Column column) {
        return rowNames.find(destination(column)) != null;
    }

    private List<Column> named() {
        return columns.stream()
                .filter(column ->
                        column.index() != sources.index() && !column.name().isEmpty())
                .toList();
    }
}
