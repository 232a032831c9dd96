package dev.lockstep.network;

import dev.lockstep.data.Column;
import dev.lockstep.data.NamedText;
import dev.lockstep.data.Numerals;
import dev.lockstep.data.Table;
import dev.lockstep.network.RegionMatrix.RoundTrip;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads measurements between regions: a list with a line for each pair, or a grid with a row and a column for each region,
 * whose cells are medians of round trips in milliseconds, from the region of the row to that of the column.
 */
final class RegionTable {

    private static final List<String> FROM = List.of("from", "source", "src", "from_region", "source_region");
    private static final List<String> TO =
            List.of("to", "destination", "dest", "dst", "to_region", "destination_region");
    private static final List<String> MEDIAN = List.of("rtt_p50", "p50", "rtt_median", "median", "rtt");
    private static final List<String> P90 = List.of("rtt_p90", "p90");
    /** What people write where nothing was measured. */
    private static final List<String> NOTHING = List.of("", "-", "\u2013", "\u2014", "n/a", "N/A");

    private static final String RULE = "must be the columns " + RegionMatrix.COLUMNS
            + " (the last is optional), or the header of a matrix with one column and one row per region";
    private static final String TIME = "must be a time above 0";
    private static final BigDecimal LONGEST_NANOS = new BigDecimal("1e15");
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Table table;
    private final RegionNames names = new RegionNames();
    private final SortedMap<String, RoundTrip> trips = new TreeMap<>();
    private final SortedMap<String, Integer> lines = new TreeMap<>();

    private RegionTable(Table table) {
        this.table = table;
    }

    /** Reads all measurements; errors as {@link RegionMatrix#parse}. */
    static RegionMatrix parse(NamedText text) {
        Table table = Table.open(text, (columns, below) -> isList(columns) || isGrid(columns, below), RULE);
        RegionTable reader = new RegionTable(table);
        if (isList(table.columns())) {
            reader.readList();
        } else {
            reader.readGrid();
        }
        if (reader.trips.isEmpty()) {
            throw table.refusedColumns("has only a header, but must have a line for each pair of regions");
        }
        return new RegionMatrix(text.source(), reader.names, reader.trips);
    }

    private static boolean isList(List<Column> columns) {
        return has(columns, FROM) && has(columns, TO) && has(columns, MEDIAN);
    }

    private static boolean has(List<Column> columns, List<String> names) {
        return columns.stream().anyMatch(column -> names.contains(column.base()));
    }

    /** Whether there is a column with the regions of the rows. */
    private static boolean isGrid(List<Column> columns, List<Table.Row> below) {
        return rowNames(columns, below) >= 0;
    }

    /** The first column whose cells are the names of most of the others; -1 if there is none. */
    private static int rowNames(List<Column> columns, List<Table.Row> below) {
        if (columns.size() < 2 || columns.stream().anyMatch(column -> isNumber(column.name()))) {
            return -1;
        }
        for (int index = 0; index < columns.size(); index++) {
            int at = index;
            RegionNames rows = new RegionNames();
            below.stream()
                    .filter(row -> row.cells().size() > at)
                    .map(row -> row.cells().get(at))
                    .filter(cell -> !cell.isEmpty() && !isNumber(cell))
                    .forEach(rows::add);
            List<Column> regions = regions(columns, at);
            long found = regions.stream()
                    .filter(column -> rows.find(column.name()) != null)
                    .count();
            if (found > 0 && 2 * found >= regions.size()) {
                return index;
            }
        }
        return -1;
    }

    private static boolean isNumber(String name) {
        return name.matches("[\\d.,]+");
    }

    private static List<Column> regions(List<Column> columns, int rowNames) {
        return columns.stream()
                .filter(column -> column.index() != rowNames && !column.name().isEmpty())
                .toList();
    }

    private void readList() {
        Column from = required(FROM);
        Column to = required(TO);
        Column median = required(MEDIAN);
        Column p90 = table.column(P90);
        List<Column> times = p90 == null ? List.of(median) : List.of(median, p90);
        Numerals numerals = Numerals.of(table, times);
        for (Table.Row row : table) {
            String there = row.cells().get(from.index());
            String back = row.cells().get(to.index());
            if (there.isEmpty() || back.isEmpty()) {
                throw table.refused(row, "must name two regions");
            }
            add(row, there, back, median, p90, numerals);
        }
    }

    private Column required(List<String> wanted) {
        Column column = table.column(wanted);
        if (column == null) {
            throw table.refusedColumns(RULE);
        }
        return column;
    }

    private void readGrid() {
        List<Table.Row> rows = new ArrayList<>();
        table.forEach(rows::add);
        int rowNames = rowNames(table.columns(), rows);
        List<Column> regions = regions(table.columns(), rowNames).stream()
                .filter(column -> rows.stream().anyMatch(row -> isRegion(column, row, rowNames)))
                .toList();
        RegionNames known = new RegionNames();
        for (Column column : regions) {
            if (!known.isNew(column.name())) {
                throw table.refusedColumns("must not repeat the column for " + column.name());
            }
            known.add(column.name());
        }
        Numerals numerals = Numerals.of(table, regions);
        for (Table.Row row : rows) {
            String from = row.cells().get(rowNames);
            if (known.isNew(from)) {
                throw table.refused(row, "must name a region from the header, but has " + from);
            }
            for (Column column : regions) {
                if (!NOTHING.contains(row.cells().get(column.index()))) {
                    add(row, from, column.name(), column, null, numerals);
                }
            }
        }
    }

    /** Whether a row shows that a column is a region, and no remark: it has the name, or a time. */
    private static boolean isRegion(Column column, Table.Row row, int rowNames) {
        String cell = row.cells().get(column.index());
        return RegionNames.key(row.cells().get(rowNames)).equals(RegionNames.key(column.name()))
                || (!cell.isEmpty() && Character.isDigit(cell.charAt(0)));
    }

    private void add(Table.Row row, String there, String back, Column median, @Nullable Column p90, Numerals numerals) {
        String from = names.add(there);
        String to = names.add(back);
        Duration middle = time(row, median, numerals, from.equals(to));
        Duration late = p90 == null ? middle : time(row, p90, numerals, from.equals(to));
        if (middle.isZero() || late.isZero()) {
            // a region's way to itself that nobody measured
            return;
        }
        String pair = RegionMatrix.key(from, to);
        Integer before = lines.putIfAbsent(pair, row.line());
        if (before != null) {
            throw table.refused(row, "must not repeat a pair: " + from + " to " + to + " is already in line " + before);
        }
        trips.put(pair, new RoundTrip(from, to, middle, late));
    }

    private Duration time(Table.Row row, Column column, Numerals numerals, boolean mayBeZero) {
        long unit = column.unitNanos() == 0 ? NANOS_PER_MILLI : column.unitNanos();
        BigDecimal nanos = numerals.readTime(row, column, unit, TIME).multiply(BigDecimal.valueOf(unit));
        boolean isTime = nanos.signum() > 0 || (mayBeZero && nanos.signum() == 0);
        if (!isTime || nanos.compareTo(LONGEST_NANOS) >= 0) {
            throw table.refused(row, column.name() + "=" + row.cells().get(column.index()) + " " + TIME);
        }
        return Duration.ofNanos(Math.round(nanos.doubleValue()));
    }
}
