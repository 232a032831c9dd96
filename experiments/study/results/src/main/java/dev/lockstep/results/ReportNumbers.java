package dev.lockstep.results;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.sweep.EstimateText;

/** Number formats of reports. */
@Internal
public final class ReportNumbers {

    /** The placeholder for an absent value. */
    public static final String NONE = EstimateText.NONE;

    /** Precedes a value that is only a lower bound. */
    public static final String ABOVE = "above ";

    private ReportNumbers() {}

    public static String integer(long value) {
        return NumberFormats.integer(value);
    }

    public static String hundredths(double value) {
        return NumberFormats.fixedOrSmall(value, 2);
    }

    public static String thousandths(double value) {
        return NumberFormats.fixed(value, 3);
    }

    /** Formats a rate with one decimal, or with two significant digits if one decimal would show fewer. */
    public static String throughput(double perSecond) {
        boolean isSmall = perSecond > 0 && perSecond < 0.95;
        return isSmall ? NumberFormats.significant(perSecond, 2) : NumberFormats.fixed(perSecond, 1);
    }

    /** Formats a number with three decimals, more if it is smaller, or with none if it is an integer. */
    public static String of(Number value) {
        double number = value.doubleValue();
        return above(value)
                + (NumberFormats.isInteger(number)
                        ? integer(value.longValue())
                        : NumberFormats.fixedOrSmall(number, 3));
    }

    /** Returns the prefix of a lower bound, or an empty string. */
    public static String above(Number value) {
        return value instanceof LowerBound ? ABOVE : "";
    }

    /** Returns the suffix for a mean to which only some of the runs contributed; empty if all did. */
    public static String coverage(long withValue, long runs) {
        return withValue < runs ? " (" + NumberFormats.countedOf(withValue, runs, "run") + ")" : "";
    }

    public static String counted(long count, String noun) {
        return NumberFormats.counted(count, noun);
    }
}
