package dev.lockstep.page;

/**
 * A table column.
 *
 * @param header the column header
 * @param isFigures whether the column is numeric, and therefore right-aligned
 */
public record Column(String header, boolean isFigures) {

    /** Returns a text column. */
    public static Column text(String header) {
        return new Column(header, false);
    }

    /** Returns a numeric column. */
    public static Column figures(String header) {
        return new Column(header, true);
    }
}
