package dev.lockstep.sweep;

import dev.lockstep.node.Internal;
import java.util.regex.Pattern;

/** Escapes CSV cells that a spreadsheet would evaluate as formulas, with a leading apostrophe. */
@Internal
public final class CsvCells {

    /** Existing apostrophes are part of the match, so that decoding can always remove exactly one. */
    private static final String FORMULA_START = "'* *[-=+@\\t]";

    /** Matches the start of an escaped cell; group 1 is its replacement. Valid in Java and in DuckDB. */
    public static final String ESCAPED_START = "^'(" + FORMULA_START + ")";

    private static final Pattern LINE_BREAK = Pattern.compile("\\R");
    private static final Pattern FORMULA = Pattern.compile(FORMULA_START);
    private static final Pattern ESCAPED = Pattern.compile(ESCAPED_START);
    private static final Pattern NEGATIVE_NUMBER = Pattern.compile("-(\\d+(\\.\\d*)?|\\.\\d+)([eE][-+]?\\d+)?");

    private CsvCells() {}

    /** Escapes a string, before CSV quoting. Line breaks become spaces, because each row must be one line. */
    static String encode(String text) {
        String line = LINE_BREAK.matcher(text).replaceAll(" ");
        boolean isFormula = FORMULA.matcher(line).lookingAt()
                && !NEGATIVE_NUMBER.matcher(line).matches();
        return isFormula ? "'" + line : line;
    }

    /** Removes the apostrophe that {@link #encode} added, if any. */
    static String decode(String cell) {
        return ESCAPED.matcher(cell).lookingAt() ? cell.substring(1) : cell;
    }
}
