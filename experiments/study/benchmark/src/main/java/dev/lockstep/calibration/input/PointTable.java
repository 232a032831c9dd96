package dev.lockstep.calibration.input;

import dev.lockstep.calibration.input.BenchmarkPoint.Operation;
import dev.lockstep.calibration.input.BenchmarkPoint.Target;
import dev.lockstep.data.ByteSize;
import dev.lockstep.data.Column;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NamedText;
import dev.lockstep.data.NumberText;
import dev.lockstep.data.Table;
import dev.lockstep.data.TableNumbers;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a table with one benchmark result per row. */
final class PointTable {

    private static final String HEADER = "members,operation,target,clients,value_bytes,ops_per_s,latency_ms";
    private static final String RATE =
            "(?:(?:ops?|operations|reqs?|requests|writes|reads)_)?(?:per_)?(?:s|sec|second)|qps|rps|tps|ops";
    private static final Pattern UNIT = Pattern.compile("\\p{L}[\\p{L}/]{0,20}$|/s$");
    private static final Pattern SIZE_UNIT = Pattern.compile("(?i)(?<!\\p{L})[kmg]i?b(?!\\p{L})");

    /** The columns, each with a pattern for its names in lower snake case. */
    private enum Field {
        MEMBERS("((number|num)_(of_)?)?(members|nodes|servers|replicas)|cluster_?size"),
        OPERATION("operation|op|request|workload"),
        TARGET("target|endpoints?"),
        CLIENTS("((number|num)_(of_)?)?(clients|threads)|concurrency"),
        VALUE_SIZE("((value|val|payload)(_?size)?|size)(_in)?(_?bytes|_b|_[kmg]i?b)?|bytes"),
        THROUGHPUT("((mean|avg|average)_)?(throughput|(throughput_)?(" + RATE + "))"),
        LATENCY("((mean|avg|average)_?)?latency(_(mean|avg|average))?(_in)?"),
        CONSISTENCY("consistency"),
        USE("use");

        private final Pattern names;

        Field(String names) {
            this.names = Pattern.compile(names);
        }

        boolean matches(Column column) {
            return names.matcher(this == LATENCY ? column.base() : snakeCase(column.name()))
                    .matches();
        }
    }

    private final String name;
    private final Table table;
    private final MeasurementCollector collector;
    private final Map<Field, Column> columns = new EnumMap<>(Field.class);
    private final TableNumbers numbers;

    private PointTable(String name, Table table, MeasurementCollector collector) {
        this.name = name;
        this.table = table;
        this.collector = collector;
        for (Column column : table.columns()) {
            for (Field field : Field.values()) {
                Column other = field.matches(column) ? columns.put(field, column) : null;
                if (other != null) {
                    throw table.invalidHeader(
                            "must not have both " + other.name() + " and " + column.name() + ", which are synonyms");
                }
            }
        }
        numbers = TableNumbers.of(table, List.copyOf(columns.values()));
    }

    static void read(String name, String text, @Nullable Integer members, MeasurementCollector collector) {
        String rule = "must be a header such as " + HEADER
                + ", or a command of benchmark, etcdctl check perf, YCSB, fio or ping followed by its output";
        for (Table table : Table.openAll(new NamedText(name, text), (header, below) -> isHeader(header), rule)) {
            new PointTable(name, table, collector).readRows(members);
        }
    }

    /** Returns whether a line is the header of a table of points. */
    static boolean isHeader(String line) {
        return isHeader(Stream.of(line.split("[,;\t|]"))
                .map(cell -> new Column(0, cell, snakeCase(cell), 0))
                .toList());
    }

    private static boolean isHeader(List<Column> header) {
        return Stream.of(Field.values())
                        .filter(field -> header.stream().anyMatch(field::matches))
                        .count()
                >= 3;
    }

    private void readRows(@Nullable Integer members) {
        if (!table.iterator().hasNext()) {
            throw table.invalidHeader("must be followed by at least one row");
        }
        requireNamed(Field.TARGET, "leader(_only)?|follower|all(_members)?");
        requireNamed(Field.CONSISTENCY, "(linear|serial)i[sz]able");
        String ignored = table.namesExcept(List.copyOf(columns.values()));
        if (!ignored.isEmpty()) {
            collector.warn(name, "ignored the columns " + ignored);
        }
        long latencyUnitNanos = latencyUnitNanos();
        for (Table.Row row : table) {
            if (!hasLatency(row)) {
                collector.warn(
                        name, "for rows without latency, assumed that the cluster was the limit, not the client");
            }
            try {
                collector.add(new BenchmarkPoint(
                        members != null && word(row, Field.MEMBERS).isEmpty() ? members : count(row, Field.MEMBERS),
                        operation(row),
                        target(row),
                        count(row, Field.CLIENTS),
                        valueBytes(row),
                        throughput(row),
                        hasLatency(row)
                                ? Duration.ofNanos(Math.round(latency(row, latencyUnitNanos) * latencyUnitNanos))
                                : null,
                        false,
                        isHeldOut(row),
                        name + ":" + row.line()));
            } catch (InvalidInputException e) {
                throw e;
            } catch (IllegalArgumentException e) {
                throw table.invalid(row, String.valueOf(e.getMessage()));
            }
        }
    }

    /** Rejects an unknown column that has the values of a missing one, for which a default would be assumed. */
    private void requireNamed(Field field, String values) {
        for (Column unknown : table.filledExcept(List.copyOf(columns.values()))) {
            if (!columns.containsKey(field)
                    && table.cells(unknown).allMatch(cell -> snakeCase(cell).matches(values))) {
                throw table.invalidHeader(
                        "must name the column " + unknown.name() + " " + snakeCase(field.name()) + ", or omit it");
            }
        }
    }

    private Operation operation(Table.Row row) {
        String word = snakeCase(cell(row, Field.OPERATION));
        if (word.matches("(write|put|update|insert)s?")) {
            return Operation.WRITE;
        }
        String consistency = snakeCase(word.replaceFirst("(read|get|range)s?", ""));
        if (consistency.isEmpty() && !word.isEmpty()) {
            consistency = word(row, Field.CONSISTENCY);
            if (consistency.isEmpty()) {
                collector.warn(
                        name, "assumed that operation=" + word + " is linearizable; otherwise write serializable");
                return Operation.LINEARIZABLE;
            }
        }
        return switch (consistency) {
            case "linearizable", "linearisable", "l" -> Operation.LINEARIZABLE;
            case "serializable", "serialisable", "s" -> Operation.SERIALIZABLE;
            default -> throw invalid(row, Field.OPERATION, "must be write, linearizable or serializable");
        };
    }

    private Target target(Table.Row row) {
        if (!columns.containsKey(Field.TARGET)) {
            collector.warn(name, "assumed that the clients connect to the leader; otherwise add the column target");
            return Target.LEADER;
        }
        return switch (word(row, Field.TARGET)) {
            case "leader", "leader_only" -> Target.LEADER;
            case "follower" -> Target.FOLLOWER;
            case "all", "all_members" -> Target.ALL;
            default -> throw invalid(row, Field.TARGET, "must be leader, follower or all");
        };
    }

    private boolean isHeldOut(Table.Row row) {
        return switch (word(row, Field.USE)) {
            case "", "fit" -> false;
            case "held_out", "heldout", "hold_out", "holdout" -> true;
            default -> throw invalid(row, Field.USE, "must be fit or held-out");
        };
    }

    private int count(Table.Row row, Field field) {
        return integer(row, field, numbers.read(row, column(field), "must be an integer"));
    }

    private int integer(Table.Row row, Field field, BigDecimal number) {
        if (number.scale() == 3) {
            throw invalid(row, field, "must be written without a separator before three digits, which is ambiguous");
        }
        try {
            return number.intValueExact();
        } catch (ArithmeticException e) {
            throw invalid(row, field, "must be an integer below 2^31");
        }
    }

    private int valueBytes(Table.Row row) {
        String unit = unit(row, Field.VALUE_SIZE);
        Matcher inHeader = SIZE_UNIT.matcher(column(Field.VALUE_SIZE).name());
        if (unit.isEmpty() && inHeader.find()) {
            unit = inHeader.group();
        }
        if (unit.matches("KB|kb|[Kk]")) {
            // the difference is far below the error of a fit
            collector.warn(name, "assumed that " + unit + " is 1,000 bytes; otherwise write KiB");
            unit = "kB";
        } else if (unit.matches("(?i)bytes?")) {
            unit = "B";
        }
        BigDecimal size = amount(row, Field.VALUE_SIZE, "must be a size, such as 256 or 64KiB");
        return integer(
                row,
                Field.VALUE_SIZE,
                unit.isEmpty()
                        ? size
                        : BigDecimal.valueOf(
                                ByteSize.parse(size.toPlainString() + unit).bytes()));
    }

    private double throughput(Table.Row row) {
        String rule = "must be a number of operations per second";
        String unit = snakeCase(unit(row, Field.THROUGHPUT));
        if (!unit.isEmpty() && !unit.matches(RATE)) {
            throw invalid(row, Field.THROUGHPUT, rule);
        }
        return amount(row, Field.THROUGHPUT, rule).doubleValue();
    }

    private boolean hasLatency(Table.Row row) {
        return !word(row, Field.LATENCY).matches("|n_?a");
    }

    private double latency(Table.Row row, long unitNanos) {
        return numbers.readTime(row, column(Field.LATENCY), unitNanos, "must be a time, such as 1.6ms")
                .doubleValue();
    }

    /** Returns the unit in the header, or else the one with which the median row best satisfies Little's law. */
    private long latencyUnitNanos() {
        Column latency = columns.get(Field.LATENCY);
        if (latency != null && latency.unitNanos() != 0) {
            return latency.unitNanos();
        }
        List<Double> impliedNanos = new ArrayList<>();
        for (Table.Row row : table) {
            if (hasLatency(row) && !TableNumbers.hasUnit(cell(row, Field.LATENCY))) {
                impliedNanos.add(1e9 * count(row, Field.CLIENTS) / throughput(row) / latency(row, 1));
            }
        }
        long unitNanos = 1;
        if (!impliedNanos.isEmpty()) {
            impliedNanos.sort(null);
            // Idle clients inflate the implied unit, so round down unless the next unit is close.
            while (unitNanos < 1_000_000_000 && impliedNanos.get(impliedNanos.size() / 2) > 200 * unitNanos) {
                unitNanos *= 1_000;
            }
            collector.warn(
                    name,
                    "assumed that latency is in " + Column.unitName(unitNanos)
                            + ", from clients and throughput; put the unit in the header");
        }
        return unitNanos;
    }

    /** Returns the number that precedes the unit of a cell. */
    private BigDecimal amount(Table.Row row, Field field, String rule) {
        List<String> cells = new ArrayList<>(row.cells());
        String number = NumberText.strip(UNIT.matcher(cell(row, field)).replaceFirst(""));
        if (number.isEmpty()) {
            throw invalid(row, field, rule);
        }
        cells.set(column(field).index(), number);
        return numbers.read(new Table.Row(row.line(), cells), column(field), rule);
    }

    private String unit(Table.Row row, Field field) {
        Matcher unit = UNIT.matcher(cell(row, field));
        return unit.find() ? unit.group() : "";
    }

    /** Returns a cell in lower snake case, or the empty string if the column is absent. */
    private String word(Table.Row row, Field field) {
        return columns.containsKey(field) ? snakeCase(cell(row, field)) : "";
    }

    private String cell(Table.Row row, Field field) {
        return row.cells().get(column(field).index());
    }

    private Column column(Field field) {
        Column column = columns.get(field);
        if (column == null) {
            throw table.invalidHeader(
                    "must have a column for " + snakeCase(field.name()).replace('_', ' ') + ", as in " + HEADER);
        }
        return column;
    }

    private InvalidInputException invalid(Table.Row row, Field field, String rule) {
        return table.invalid(row, column(field).name() + "=" + cell(row, field) + " " + rule);
    }

    private static String snakeCase(String text) {
        return text.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]+", "_").replaceAll("^_|_$", "");
    }
}
