package dev.lockstep.gossip;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.regex.Pattern;

/** What the cells of a graph's file mean as ids. */
final class NodeLabels {

    /** Whole numbers by value, and then names in alphabetical order. */
    static final Comparator<String> ORDER = Comparator.<String>comparingInt(
                    id -> isDigits(id) ? id.length() : Integer.MAX_VALUE)
            .thenComparing(Comparator.naturalOrder());

    /** As pandas and NumPy write one. 1.000 may be a thousand, and a spreadsheet's 1.23457E+11 has lost digits. */
    private static final Pattern WHOLE_DECIMAL = Pattern.compile("\\d+\\.(0{1,2}|0{4,})|\\d\\.\\d{8,}e\\+\\d\\d");

    private static final Pattern NUMBER = Pattern.compile("[-+]?(\\d+([.,]\\d*)?|\\.\\d+)([eE][-+]?\\d+)?");
    /** Brackets and the like belong to the syntax of other formats. */
    private static final Pattern NAME = Pattern.compile("(?=.*[\\p{L}\\p{N}])[^\\[{<(*][^=]*");

    /** What remains of an arrow, or of a name such as {@code (0, 1)} that was split at its comma. */
    private static final Pattern FRAGMENT = Pattern.compile("[^\\p{L}\\p{N}]*|\\([^)]*|\\[[^\\]]*|\\{[^}]*|<[^>]*");

    private NodeLabels() {}

    static boolean isWhole(String cell) {
        return isDigits(cell)
                || (WHOLE_DECIMAL.matcher(cell).matches()
                        && new BigDecimal(cell).stripTrailingZeros().scale() <= 0);
    }

    static boolean isNumber(String cell) {
        return NUMBER.matcher(cell).matches();
    }

    static boolean isLabel(String cell) {
        return isDigits(cell) || NAME.matcher(cell).matches();
    }

    /** Returns whether a cell has no letter or digit, or begins with a bracket that it does not close. */
    static boolean isFragment(String cell) {
        return !isDigits(cell) && FRAGMENT.matcher(cell).matches();
    }

    /** Returns the one spelling of a whole number, or else the cell. */
    static String canonical(String cell) {
        boolean isCanonical = isDigits(cell) && cell.charAt(0) != '0';
        return isCanonical || !isWhole(cell)
                ? cell
                : new BigDecimal(cell).toBigInteger().toString();
    }

    /** Returns the value of a whole number of up to nine digits, or else -1. */
    static int value(String cell) {
        String digits = canonical(cell);
        return isDigits(digits) && digits.length() <= 9 ? Integer.parseInt(digits) : -1;
    }

    private static boolean isDigits(String cell) {
        for (int i = 0; i < cell.length(); i++) {
            if (cell.charAt(i) < '0' || cell.charAt(i) > '9') {
                return false;
            }
        }
        return !cell.isEmpty();
    }
}
