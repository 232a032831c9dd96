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

    /** Smaller numbers have too many zeros to count. */
    private static final double SMALLEST_PLAIN = 1e-6;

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
        return integer(count) + " " + (count == 1 ? noun : plural(noun));
    }

    /** Returns the regular plural of a noun, such as {@code runs} or {@code deliveries}. */
    public static String plural(String noun) {
        return noun.matches(".*[^aeiou]y") ? noun.substring(0, noun.length() - 1) + "ies" : noun + "s";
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
     * A {@linkplain #isTiny tiny} number gets an exponent. Returns the empty string for NaN.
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
        if (isTiny(value)) {
            return rounded.stripTrailingZeros().toString().replace('E', 'e');
        }
        DecimalFormat format = new DecimalFormat("#,##0.#", DecimalFormatSymbols.getInstance(Locale.ROOT));
        format.setMaximumFractionDigits(Math.max(0, rounded.scale()));
        return format.format(rounded);
    }

    /** Like {@link #fixed}, but a number below the last decimal place gets three significant digits, so that only zero reads as 0. */
    public static String fixedOrSmall(double value, int decimals) {
        return value != 0 && Math.abs(value) < StrictMath.pow(10, -decimals)
                ? significant(value, 3)
                : fixed(value, decimals);
    }

    /** Returns whether a number is so close to zero that it is written with an exponent, as in {@code 1.2e-11}. */
    public static boolean isTiny(double value) {
        return value != 0 && Math.abs(value) < SMALLEST_PLAIN;
    }
}
