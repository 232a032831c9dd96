package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.math.BigDecimal;
import java.math.MathContext;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.Locale;

/** Formats numbers for display, with thousands separators and independently of the locale. */
@Internal
public final class NumberFormats {

    /** The limit up to which a double represents every integer exactly. */
    private static final double LARGEST_EXACT = 1L << 53;

    private NumberFormats() {}

    /** Returns whether {@code value} is an integer in the exactly representable range. */
    public static boolean isInteger(double value) {
        return value == Math.rint(value) && Math.abs(value) < LARGEST_EXACT;
    }

    /** Formats an integer. */
    public static String integer(long value) {
        return String.format(Locale.ROOT, "%,d", value);
    }

    /** Formats a count with a noun that has a regular plural, as in {@code 1 run} and {@code 2 runs}. */
    public static String counted(long count, String noun) {
        return integer(count) + " " + noun + (count == 1 ? "" : "s");
    }

    /** Formats a part of a count, as in {@code 1 of 2 runs}. */
    public static String countedOf(long part, long count, String noun) {
        return integer(part) + " of " + counted(count, noun);
    }

    /** Formats a number with a fixed number of decimal places. */
    public static String fixed(double value, int decimals) {
        return String.format(Locale.ROOT, "%,." + decimals + "f", value);
    }

    /**
     * Formats a number with {@code digits} significant digits, but never rounds away digits before the decimal point.
     * Returns the empty string for NaN.
     */
    public static String significant(double value, int digits) {
        if (Double.isNaN(value)) {
            return "";
        }
        if (Math.abs(value) >= LARGEST_EXACT) {
            return BigDecimal.valueOf(value).toString();
        }
        BigDecimal exact = BigDecimal.valueOf(value);
        int integerDigits = exact.precision() - exact.scale();
        BigDecimal rounded = exact.round(new MathContext(Math.max(digits, integerDigits)));
        DecimalFormat format = new DecimalFormat("#,##0.#", DecimalFormatSymbols.getInstance(Locale.ROOT));
        format.setMaximumFractionDigits(Math.max(0, rounded.scale()));
        return format.format(rounded);
    }
}
