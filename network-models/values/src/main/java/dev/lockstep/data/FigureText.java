package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.math.BigDecimal;
import java.math.MathContext;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.Locale;

/** Numbers as people like to read them, with separated thousands, the same in every locale. */
@Internal
public final class FigureText {

    /** Up to here a double tells whole numbers apart. */
    private static final double LARGEST_EXACT = 1L << 53;

    private FigureText() {}

    /** Whether a number is whole for certain. */
    public static boolean isWhole(double value) {
        return value == Math.rint(value) && Math.abs(value) < LARGEST_EXACT;
    }

    /** A whole number. */
    public static String whole(long value) {
        return String.format(Locale.ROOT, "%,d", value);
    }

    /** A number with so many digits behind the point. */
    public static String fixed(double value, int decimals) {
        return String.format(Locale.ROOT, "%,." + decimals + "f", value);
    }

    /**
     * A number with all its digits in front of the point, and behind it as many as are needed for so many that count;
     * nothing for NaN.
     */
    public static String significant(double value, int digits) {
        if (Double.isNaN(value)) {
            return "";
        }
        if (Math.abs(value) >= LARGEST_EXACT) {
            return BigDecimal.valueOf(value).toString();
        }
        BigDecimal exact = BigDecimal.valueOf(value);
        int digitsInFront = exact.precision() - exact.scale();
        BigDecimal rounded = exact.round(new MathContext(Math.max(digits, digitsInFront)));
        DecimalFormat format = new DecimalFormat("#,##0.#", DecimalFormatSymbols.getInstance(Locale.ROOT));
        format.setMaximumFractionDigits(Math.max(0, rounded.scale()));
        return format.format(rounded);
    }
}
