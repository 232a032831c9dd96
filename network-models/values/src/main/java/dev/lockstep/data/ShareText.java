package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/** Parts of a whole as people write them: {@code 5%}, {@code 5 %}, or {@code 0.05}. */
@Internal
public final class ShareText {

    /** What is allowed, for messages. */
    public static final String ALLOWED = "must be a percentage, such as 1%, or a number from 0 to 1";

    private ShareText() {}

    /**
     * Reads a share that may be above 1 or below 0 if it is a percentage, as a change may be.
     *
     * @param name what it is, for the message
     * @throws IllegalArgumentException if the text is neither a percentage nor a number of at most 1
     */
    public static double parseChange(String name, String text) {
        BigDecimal number = number(text);
        if (number == null) {
            throw refused(name, text);
        }
        if (!isPercentage(text) && number.abs().compareTo(BigDecimal.ONE) > 0) {
            throw refused(name, text);
        }
        return number.doubleValue();
    }

    /**
     * Reads a share.
     *
     * @param name what it is, for the message
     * @throws IllegalArgumentException if the text is neither a percentage nor a number, or not from 0 to 1
     */
    public static double parse(String name, String text) {
        BigDecimal number = number(text);
        if (number == null || number.signum() < 0 || number.compareTo(BigDecimal.ONE) > 0) {
            throw refused(name, text);
        }
        return number.doubleValue();
    }

    /** Whether the text ends with a sign for hundredths. */
    static boolean isPercentage(String text) {
        return NumberText.strip(text).endsWith("%");
    }

    private static @Nullable BigDecimal number(String text) {
        String stripped = NumberText.strip(text);
        if (!stripped.endsWith("%")) {
            return NumberText.read(stripped);
        }
        BigDecimal hundredths = NumberText.read(stripped.substring(0, stripped.length() - 1));
        return hundredths == null ? null : hundredths.movePointLeft(2);
    }

    private static IllegalArgumentException refused(String name, String text) {
        BigDecimal number = NumberText.read(text);
        boolean isHundredths = number != null
                && number.compareTo(BigDecimal.ONE) > 0
                && number.compareTo(BigDecimal.valueOf(100)) <= 0;
        String hint = isHundredths ? NumberText.write(NumberText.strip(text) + "%") : NumberText.hint(text);
        return new IllegalArgumentException(name + "=" + text + " " + ALLOWED + hint);
    }
}
