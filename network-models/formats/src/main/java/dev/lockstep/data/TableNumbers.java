package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses the numbers of a table, written as either 1234.5 or 1.234,5. The convention is inferred from the whole table,
 * because a single value such as 1,234 is ambiguous.
 */
@Internal
public final class TableNumbers {

    private static final Pattern GROUPED_BY_BLANKS =
            Pattern.compile("[+-]?\\d{1,3}([ '\u2019\u00A0\u2009\u202F]\\d{3})+([.,]\\d+)?");
    private static final Pattern GROUPED = Pattern.compile("[+-]?\\d{1,3}(,\\d{3})+(\\.\\d*)?");
    private static final int GROUP = 3;
    /** An upper bound on the length of any meaningful number. */
    private static final int MAX_LENGTH = 50;

    private final Table table;
    private Table.@Nullable Row withPoint;
    private Table.@Nullable Row withComma;

    private TableNumbers(Table table) {
        this.table = table;
    }

    /**
     * Scans the given columns to infer the decimal separator.
     *
     * @throws InvalidInputException if decimal points and decimal commas are mixed
     */
    public static TableNumbers of(Table table, List<Column> columns) {
        TableNumbers numerals = new TableNumbers(table);
        if (!table.mayHaveCommas()) {
            return numerals;
        }
        for (Table.Row row : table) {
            for (Column column : columns) {
                numerals.inspect(row, plain(withoutUnit(row.cells().get(column.index()))));
            }
        }
        return numerals;
    }

    /**
     * Parses the number in a cell.
     *
     * @param rule the requirement to state in the error message
     * @throws InvalidInputException if the cell is not a number or is ambiguous
     */
    public BigDecimal read(Table.Row row, Column column, String rule) {
        return read(row, column, row.cells().get(column.index()), rule);
    }

    /**
     * Like {@link #read}, for a column of integers. There, 24.000 more likely has grouped thousands than three decimals, whatever
     * the other columns have.
     */
    public BigDecimal readInteger(Table.Row row, Column column, String rule) {
        BigDecimal number = read(row, column, rule);
        String cell = row.cells().get(column.index());
        if (number.scale() == GROUP && mark(plain(cell)) == 0) {
            throw table.invalid(
                    row,
                    column.name() + "=" + cell + " must be written as " + number.unscaledValue()
                            + (number.stripTrailingZeros().scale() <= 0 ? " or as " + number.toBigInteger() : "")
                            + ": a separator before three digits is ambiguous");
        }
        return number;
    }

    /**
     * Parses the time in a cell, which may have its own unit, as in 42.5 ms.
     *
     * @param unitNanos the unit of the result, and of cells without a unit
     * @param rule the requirement to state in the error message
     * @throws InvalidInputException as for {@link #read}
     */
    public BigDecimal readTime(Table.Row row, Column column, long unitNanos, String rule) {
        String cell = row.cells().get(column.index());
        int digits = digits(cell);
        long own = ownUnit(cell);
        if (own == 0) {
            return read(row, column, cell, rule);
        }
        // The division is exact because units differ by powers of ten.
        return read(row, column, cell.substring(0, digits).strip(), rule)
                .multiply(BigDecimal.valueOf(own))
                .divide(BigDecimal.valueOf(unitNanos));
    }

    /** Returns whether a cell ends with a time unit. */
    public static boolean hasUnit(String cell) {
        return ownUnit(cell) != 0;
    }

    private static long ownUnit(String cell) {
        int digits = digits(cell);
        return digits == cell.length()
                ? 0
                : Column.nanosOf(cell.substring(digits).strip());
    }

    private BigDecimal read(Table.Row row, Column column, String cell, String rule) {
        String plain = plain(cell);
        boolean isGrouped = plain.indexOf(',') >= 0 && mark(plain) == 0;
        if (isGrouped && withPoint == null && withComma == null) {
            throw table.invalid(
                    row,
                    column.name() + "=" + cell + " must be written as " + plain.replace(",", "") + " or as "
                            + plain.replace(',', '.') + ": a comma before three digits is ambiguous");
        }
        BigDecimal number = isNumeric(plain) ? parse(withComma == null ? plain : swapped(plain)) : null;
        if (number == null) {
            throw table.invalid(row, column.name() + "=" + row.cells().get(column.index()) + " " + rule);
        }
        return number;
    }

    private static @Nullable BigDecimal parse(String number) {
        boolean hasGroups = number.indexOf(',') >= 0;
        if (hasGroups && !GROUPED.matcher(number).matches()) {
            return null;
        }
        try {
            // Parse exponents as doubles, because they may be too large to expand as a decimal.
            return number.indexOf('e') >= 0 || number.indexOf('E') >= 0
                    ? BigDecimal.valueOf(Double.parseDouble(number))
                    : new BigDecimal(hasGroups ? number.replace(",", "") : number);
        } catch (NumberFormatException e) {
            return null;
        }
    }

    /** Swaps commas and points. */
    private static String swapped(String number) {
        return number.replace('.', ';').replace(',', '.').replace(';', ',');
    }

    private void inspect(Table.Row row, String cell) {
        char mark = isNumeric(cell) ? mark(cell) : 0;
        if (mark == '.' && withPoint == null) {
            withPoint = row;
        } else if (mark == ',' && withComma == null) {
            withComma = row;
        }
        if (withPoint != null && withComma != null) {
            boolean isPointFirst = withPoint.line() < withComma.line();
            Table.Row first = isPointFirst ? withPoint : withComma;
            Table.Row second = isPointFirst ? withComma : withPoint;
            throw table.invalid(
                    second,
                    "must use the same decimal separator as line " + first.line() + ": a "
                            + (isPointFirst ? "point" : "comma"));
        }
    }

    /** Returns the decimal separator of a number, or 0 if it has none or the separator could also group thousands. */
    private static char mark(String cell) {
        int comma = cell.lastIndexOf(',');
        int point = cell.lastIndexOf('.');
        if (comma >= 0 && point >= 0) {
            return comma > point ? ',' : '.';
        }
        int at = Math.max(comma, point);
        if (at < 0) {
            return 0;
        }
        char mark = cell.charAt(at);
        if (cell.indexOf(mark) != at) {
            // A repeated separator groups thousands (1,234,567), so the other one is the decimal separator.
            return mark == ',' ? '.' : ',';
        }
        int from = cell.startsWith("-") || cell.startsWith("+") ? 1 : 0;
        boolean mayGroup =
                cell.length() - at - 1 == GROUP && at > from && at - from <= GROUP && cell.charAt(from) != '0';
        return mayGroup ? 0 : mark;
    }

    /** Returns the length of a cell up to and including its last digit. */
    private static int digits(String cell) {
        int length = cell.length();
        while (length > 0 && !Character.isDigit(cell.charAt(length - 1))) {
            length--;
        }
        return length;
    }

    private static String withoutUnit(String cell) {
        return cell.endsWith("s") ? cell.substring(0, digits(cell)) : cell;
    }

    private static boolean isNumeric(String cell) {
        for (int i = 0; i < cell.length(); i++) {
            if ("0123456789.,+-eE".indexOf(cell.charAt(i)) < 0) {
                return false;
            }
        }
        return !cell.isEmpty() && cell.length() <= MAX_LENGTH;
    }

    /** Removes spaces or apostrophes used as thousands separators. */
    private static String plain(String cell) {
        boolean isPlain = isNumeric(cell) || !GROUPED_BY_BLANKS.matcher(cell).matches();
        return isPlain ? cell : cell.replaceAll("[^\\d.,+-]", "");
    }
}
