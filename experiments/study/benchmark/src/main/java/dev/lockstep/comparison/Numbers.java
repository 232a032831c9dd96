package dev.lockstep.comparison;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.node.Internal;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.EstimateText;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Objects;
import java.util.function.DoubleFunction;

/** Locale-independent number formatting for comparison reports. */
public final class Numbers {

    /** P-values below this limit are shown as an upper bound. */
    private static final double MIN_P_VALUE = 0.0001;

    private Numbers() {}

    /** Formats a value with a number of decimals that suits its magnitude. */
    public static String of(double value) {
        return EstimateText.of(value);
    }

    /** Like {@link #of}, with a plus sign before positive values. */
    public static String signed(double value) {
        return (value > 0 ? "+" : "") + of(value);
    }

    /** Formats an estimate as {@code mean ± half-width}. */
    public static String interval(Estimate estimate) {
        return EstimateText.signed(estimate, 1, "");
    }

    /**
     * Formats a relative difference in percent, and says if it is a bound. It is -100 only if nothing remains. Empty if the
     * baseline is 0.
     */
    @Internal
    public static String percent(Difference difference, DoubleFunction<String> number) {
        if (difference.relative() == null) {
            return "";
        }
        double percent = percent(difference);
        String text = percent > -100 && percent < -99 ? digits(percent) : number.apply(percent);
        return isRelativeBound(difference) ? difference.difference().meanText(mean -> text) : text;
    }

    /** Returns a relative difference in percent, or NaN. If anything remains, three digits do not round it to -100. */
    static double percent(Difference difference) {
        double percent = 100 * Objects.requireNonNullElse(difference.relative(), Double.NaN);
        return difference.other() > 0 ? Math.max(-99.9, percent) : percent;
    }

    /** A fall to 0 is exactly -100 %, however high the baseline is. */
    static boolean isRelativeBound(Difference difference) {
        Estimate.Bound bound = difference.difference().bound();
        return bound != null && !(bound == Estimate.Bound.UPPER && difference.other() == 0);
    }

    /** Formats a p-value. */
    public static String probability(double probability) {
        return probability < MIN_P_VALUE ? "<0.0001" : NumberFormats.fixed(probability, 4);
    }

    /**
     * Rounds a value to two significant digits if it is below 1, to three if it is below 100, and to an integer
     * otherwise.
     */
    public static String digits(double value) {
        double size = Math.abs(value);
        if (size >= 100) {
            return NumberFormats.fixed(value, 0);
        }
        if (NumberFormats.isTiny(value)) {
            return NumberFormats.significant(value, 2);
        }
        return new BigDecimal(value)
                .round(new MathContext(size >= 1 ? 3 : 2))
                .stripTrailingZeros()
                .toPlainString();
    }
}
