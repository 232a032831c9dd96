package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/** Parses fractions written as {@code 5%}, {@code 5 %} or {@code 0.05}. */
@Internal
public final class ShareText {

    /** The accepted syntax, for error messages. */
    public static final String ALLOWED = "must be a percentage, such as 1%, or a number from 0 to 1";

    private ShareText() {}

    /**
     * Parses a relative change, which may be negative and, if written as a percentage, may exceed 100%.
     *
     * @param name the name to use in the error message
     * @throws IllegalArgumentException if the string is neither a percentage nor a number from -1 to 1
     */
    public static double parseChange(String name, String text) {
        BigDecimal number = number(text);
        if (number == null) {
            throw invalid(name, text);
        }
        if (!isPercentage(text) && number.abs().compareTo(BigDecimal.ONE) > 0) {
            throw invalid(name, text);
        }
        return number.doubleValue();
    }

    /**
     * Parses a fraction.
     *
     * @param name the name to use in the error message
     * @throws IllegalArgumentException if the string is neither a percentage nor a number, or is outside [0, 1]
     */
    public static double parse(String name, String text) {
        BigDecimal number = number(text);
        if (number == null || number.signum() < 0 || number.compareTo(BigDecimal.ONE) > 0) {
            throw invalid(name, text);
        }
        return number.doubleValue();
    }

    /** Returns whether the string ends with a percent sign. */
    static boolean isPercentage(String text) {
        return NumberText.strip(text).endsWith("%");
    }

    private static @Nullable BigDecimal number(String text) {
        String stripped = NumberText.strip(text);
        if (!stripped.endsWith("%")) {
            return NumberText.read(stripped);
        }
        BigDecimal percent = NumberText.read(stripped.substring(0, stripped.length() - 1));
        return percent == null ? null : percent.movePointLeft(2);
    }

    private static IllegalArgumentException invalid(String name, String text) {
        BigDecimal number = NumberText.read(text);
        boolean mayBePercent = number != null
                && number.compareTo(BigDecimal.ONE) > 0
                && number.compareTo(BigDecimal.valueOf(100)) <= 0;
        String hint = mayBePercent ? NumberText.suggest(NumberText.strip(text) + "%") : NumberText.hint(text);
        return new IllegalArgumentException(name + "=" + text + " " + ALLOWED + hint);
    }
}
