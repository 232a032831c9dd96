package dev.lockstep.workload;

import dev.lockstep.data.Column;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.Table;
import dev.lockstep.data.TableNumbers;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses the time column of a trace. Plain numbers in a column named {@code at} count from the start of the workload.
 * All other times come from a clock with an arbitrary origin, and count from the earliest row.
 */
final class TraceTimes {

    /** The only name, apart from its unit, that states the origin of a column. */
    static final String AT = "at";

    private static final long SECOND = 1_000_000_000;
    /** The threshold for Unix times: the year 2001 as a timestamp, but an implausible 31 years as an offset. */
    private static final BigDecimal EPOCH_NANOS = new BigDecimal("1e18");
    /**
     * Unix times from this value on are in milliseconds. Microseconds and nanoseconds each start a factor of 1,000
     * higher.
     */
    private static final BigDecimal EPOCH_MILLIS = new BigDecimal("1e11");

    private static final BigDecimal THOUSAND = BigDecimal.valueOf(1_000);
    /** A Unix time in scientific notation with fewer significant digits has lost its seconds. */
    private static final int MIN_DIGITS = 10;

    private static final String EXAMPLE = "2026-01-31T12:00:00.5Z";
    private static final Pattern LIKE_DATE = Pattern.compile("\\d+[-/]\\d|\\d.*:");
    private static final Pattern DATE = Pattern.compile("(\\d{4})([-/])(\\d\\d)\\2(\\d\\d)"
            + "(?:[Tt ]\\s*(\\d\\d):(\\d\\d)(?::(\\d\\d)(?:[.,](\\d{1,9})\\d*)?)?)?"
            + "\\s*(?:[Zz]|UTC|GMT|([+-]\\d\\d):?(\\d\\d)?)?");

    private final Table table;
    private final Column column;
    private final TableNumbers numbers;
    private final List<BigDecimal> values = new ArrayList<>();
    private Table.@Nullable Row least;
    private Table.@Nullable Row greatest;
    private Table.@Nullable Row rounded;
    private BigDecimal from = BigDecimal.ZERO;
    private BigDecimal to = BigDecimal.ZERO;
    private boolean areDates;
    private boolean lacksUnit;
    private boolean hasZone;
    private boolean lacksZone;

    TraceTimes(Table table, Column column, TableNumbers numbers) {
        this.table = table;
        this.column = column;
        this.numbers = numbers;
    }

    /** Adds the time of the next row. */
    void add(Table.Row row) {
        String cell = row.cells().get(column.index());
        boolean isDate = LIKE_DATE.matcher(cell).lookingAt();
        if (least == null) {
            areDates = isDate;
        } else if (isDate != areDates) {
            throw invalid(row, "must be a " + (areDates ? "date" : "number") + ", like the times above it");
        }
        BigDecimal value = isDate ? date(row, cell) : numbers.readTime(row, column, unit(), rule());
        if (least == null || value.compareTo(from) < 0) {
            least = row;
            from = value;
        }
        if (greatest == null || value.compareTo(to) > 0) {
            greatest = row;
            to = value;
        }
        boolean hasExponent = !isDate && (cell.indexOf('E') > 0 || cell.indexOf('e') > 0);
        if (rounded == null && hasExponent && value.stripTrailingZeros().precision() < MIN_DIGITS) {
            rounded = row;
        }
        lacksUnit |= !isDate && column.unitNanos() == 0 && !TableNumbers.hasUnit(cell);
        values.add(value);
    }

    /** Returns the assumptions made in interpreting the column. */
    List<String> notes() {
        String subject = "the trace's column " + column.name();
        if (areDates) {
            return hasZone && lacksZone ? List.of(subject + " has some times without a zone: assuming UTC") : List.of();
        } else if (isAbsolute(from, BigDecimal.valueOf(unit()))) {
            return List.of(subject + " is read as Unix time in "
                    + Column.unitName(unitSince1970(from).longValue()) + ", relative to the earliest row");
        }
        return lacksUnit
                ? List.of(subject + " has no unit: assuming seconds; for another unit, use a name such as at_ms")
                : List.of();
    }

    /** Returns the time of each row, in nanoseconds from the start of the workload. */
    long[] nanos() {
        if (least == null || greatest == null) {
            return new long[0];
        }
        BigDecimal unit = BigDecimal.valueOf(unit());
        BigDecimal zero = BigDecimal.ZERO;
        if (areDates) {
            unit = BigDecimal.ONE;
            zero = from;
        } else if (from.signum() < 0 && countsFromStart()) {
            throw invalid(least, rule());
        } else if (isAbsolute(from, unit)) {
            unit = unitSince1970(from);
            zero = from;
            if (rounded != null) {
                throw invalid(rounded, "must have all of its digits: format the column as integers and save it again");
            }
        } else if (!countsFromStart()) {
            zero = from;
        }
        if (isAbsolute(to.subtract(zero), unit)) {
            throw invalid(
                    greatest,
                    "must be the same kind of time as the others: line " + least.line() + " has " + cell(least));
        }
        long[] nanos = new long[values.size()];
        for (int i = 0; i < nanos.length; i++) {
            nanos[i] = values.get(i)
                    .subtract(zero)
                    .multiply(unit)
                    .setScale(0, RoundingMode.HALF_UP)
                    .longValue();
        }
        return nanos;
    }

    private boolean countsFromStart() {
        return column.base().equals(AT);
    }

    private static boolean isAbsolute(BigDecimal time, BigDecimal unit) {
        return time.multiply(unit).compareTo(EPOCH_NANOS) >= 0;
    }

    /** Infers the unit of a Unix time, in nanoseconds. The unit is unambiguous for dates between 1973 and 5138. */
    private static BigDecimal unitSince1970(BigDecimal count) {
        BigDecimal unit = BigDecimal.valueOf(SECOND);
        BigDecimal next = EPOCH_MILLIS;
        while (count.compareTo(next) >= 0 && unit.compareTo(BigDecimal.ONE) > 0) {
            unit = unit.divide(THOUSAND);
            next = next.multiply(THOUSAND);
        }
        return unit;
    }

    /** Parses a date as nanoseconds since the epoch. A date without a zone is in UTC. */
    private BigDecimal date(Table.Row row, String cell) {
        Matcher date = DATE.matcher(cell);
        if (date.matches()) {
            try {
                LocalDateTime time = LocalDateTime.of(
                        number(date.group(1)),
                        number(date.group(3)),
                        number(date.group(4)),
                        number(date.group(5)),
                        number(date.group(6)),
                        number(date.group(7)));
                int hours = number(date.group(9));
                int minutes = number(date.group(10));
                boolean isWest = date.group(9) != null && date.group(9).startsWith("-");
                ZoneOffset zone = ZoneOffset.ofHoursMinutes(hours, isWest ? -minutes : minutes);
                boolean isZoned = date.group(9) != null || !Character.isDigit(cell.charAt(cell.length() - 1));
                hasZone |= isZoned;
                lacksZone |= !isZoned;
                String fraction = date.group(8) == null ? "0" : date.group(8);
                return BigDecimal.valueOf(time.toEpochSecond(zone))
                        .add(new BigDecimal("0." + fraction))
                        .multiply(BigDecimal.valueOf(SECOND));
            } catch (DateTimeException e) {
                // The date or time is out of range; rejected below.
            }
        }
        throw invalid(row, "must be a date such as " + EXAMPLE + ", or a number");
    }

    private static int number(@Nullable String digits) {
        return digits == null ? 0 : Integer.parseInt(digits);
    }

    private long unit() {
        return column.unitNanos() == 0 ? SECOND : column.unitNanos();
    }

    private String rule() {
        String unit = column.unitNanos() == 0 ? "seconds" : column.unit();
        String origin = countsFromStart() ? " from the start of the workload, at least 0" : "";
        return "must be a number of " + unit + origin + ", or a date such as " + EXAMPLE;
    }

    private String cell(Table.Row row) {
        return row.cells().get(column.index());
    }

    private InvalidInputException invalid(Table.Row row, String rule) {
        return table.invalid(row, column.name() + "=" + cell(row) + " " + rule);
    }
}
