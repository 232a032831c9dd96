package dev.lockstep.sweep;

import dev.lockstep.node.Internal;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Numbers from one end to another, both included: {@code 0..0.2 step 0.05}, {@code 10ms..1s}. Ends in one unit keep it; other
 * ones are counted in the smallest unit of what they are.
 *
 * @param text the range as it was written
 * @param first where it begins
 * @param last where it ends
 * @param step from one value to the next, below 0 if the range falls; null for one to draw from
 * @param unit the unit of all numbers; empty for plain ones, and with a quantity
 * @param quantity what the numbers are amounts of, or null
 */
@Internal
public record NumberRange(
        String text,
        BigDecimal first,
        BigDecimal last,
        @Nullable BigDecimal step,
        String unit,
        @Nullable Quantity quantity) {

    private static final String NUMBER = "(-?\\d{1,18}(?:\\.\\d{1,18})?)\\s{0,9}([A-Za-z%/]{0,9})";
    private static final Pattern FORM =
            Pattern.compile("\\s*" + NUMBER + "\\s*\\.\\.\\s*" + NUMBER + "(?:\\s+step\\s+" + NUMBER + ")?\\s*");

    /** Values between two ends are drawn with so many digits, so that people can read them. */
    private static final int DIGITS = 3;

    /**
     * Reads a range; nothing if the text is another value.
     *
     * @throws IllegalArgumentException with what is wrong with the range, as it follows the text
     */
    static Optional<NumberRange> parse(String text) {
        Matcher form = FORM.matcher(text);
        if (!form.matches()) {
            return Optional.empty();
        }
        boolean hasStep = form.group(5) != null;
        String unit = form.group(4);
        // 0..20ms
        boolean isZeroFirst = form.group(2).isEmpty() && new BigDecimal(form.group(1)).signum() == 0;
        NumberRange range;
        boolean isOneUnit = (form.group(2).equals(unit) || isZeroFirst)
                && (!hasStep || form.group(6).equals(unit));
        // half a byte is nothing, so what is drawn is counted in bytes
        boolean isAmount =
                !hasStep && !unit.isEmpty() && Quantity.of("1" + unit).isPresent();
        if (isOneUnit && !isAmount) {
            range = new NumberRange(
                    text.strip(),
                    new BigDecimal(form.group(1)),
                    new BigDecimal(form.group(3)),
                    hasStep ? new BigDecimal(form.group(5)) : null,
                    unit,
                    null);
        } else {
            range = ofAmounts(text, form, isZeroFirst, hasStep);
        }
        range.requireValues();
        return Optional.of(range);
    }

    private static NumberRange ofAmounts(String text, Matcher form, boolean isZeroFirst, boolean hasStep) {
        String last = form.group(3) + form.group(4);
        String first = isZeroFirst ? "0" + form.group(4) : form.group(1) + form.group(2);
        for (Quantity quantity : Quantity.values()) {
            boolean fits = quantity.amount(first).isPresent()
                    && quantity.amount(last).isPresent()
                    && (!hasStep || quantity.amount(positive(form)).isPresent());
            if (fits) {
                BigDecimal step = hasStep ? BigDecimal.valueOf(quantity.parse(positive(form))) : null;
                return new NumberRange(
                        text.strip(),
                        BigDecimal.valueOf(quantity.parse(first)),
                        BigDecimal.valueOf(quantity.parse(last)),
                        step != null && form.group(5).startsWith("-") ? step.negate() : step,
                        "",
                        quantity);
            }
        }
        throw new IllegalArgumentException("must use compatible units, such as 10ms..1s step 10ms");
    }

    private static String positive(Matcher form) {
        return form.group(5).replace("-", "") + form.group(6);
    }

    private void requireValues() {
        int direction = last.compareTo(first);
        if (step == null) {
            if (direction <= 0) {
                throw new IllegalArgumentException(
                        direction == 0
                                ? "is an empty range: write " + text(first)
                                : "is an empty range: write " + text(last) + ".." + text(first));
            }
        } else if (step.signum() == 0) {
            throw new IllegalArgumentException("must have a nonzero step");
        } else if (direction != 0 && step.signum() != direction) {
            throw new IllegalArgumentException("has a step of the wrong sign, which leads away from " + text(last)
                    + ": write step " + text(step.negate()));
        } else if (steps().compareTo(BigInteger.valueOf(SweepPlan.MOST_CELLS)) >= 0) {
            throw new IllegalArgumentException(
                    "has " + steps().add(BigInteger.ONE) + " values; it must have at most " + SweepPlan.MOST_CELLS);
        }
    }

    private BigInteger steps() {
        return last.subtract(first)
                .divideToIntegralValue(step == null ? BigDecimal.ONE : step)
                .toBigInteger();
    }

    /** The values of a range with a step, as they are written. */
    List<String> values() {
        if (step == null) {
            throw new IllegalStateException(text + " has no step");
        }
        List<String> values = new ArrayList<>();
        int steps = steps().intValueExact();
        for (int i = 0; i <= steps; i++) {
            values.add(text(first.add(step.multiply(BigDecimal.valueOf(i)))));
        }
        return values;
    }

    /** Whether both ends are whole plain numbers, so that nobody can say whether those between them have fractions. */
    boolean hasWholeEnds() {
        return unit.isEmpty() && quantity == null && isWhole(first) && isWhole(last);
    }

    /**
     * The value at a place of a range without a step.
     *
     * @param place from 0, the first value, to below 1
     * @param isWhole whether there are whole numbers only
     */
    String at(double place, boolean isWhole) {
        BigDecimal span = last.subtract(first);
        if (isWhole) {
            BigDecimal count = span.add(BigDecimal.ONE);
            return text(first.add(BigDecimal.valueOf(place).multiply(count).setScale(0, RoundingMode.FLOOR)));
        }
        // digits count from the distance of the ends on
        int scale = DIGITS - (span.precision() - span.scale() - 1);
        BigDecimal value = first.add(span.multiply(BigDecimal.valueOf(place)))
                .setScale(quantity == null ? scale : Math.min(0, scale), RoundingMode.HALF_EVEN);
        return text(value.max(first).min(last));
    }

    private String text(BigDecimal number) {
        if (quantity != null) {
            return (number.signum() < 0 ? "-" : "")
                    + quantity.format(number.abs().longValueExact());
        }
        BigDecimal plain = number.signum() == 0 ? BigDecimal.ZERO : number.stripTrailingZeros();
        return plain.toPlainString() + unit;
    }

    private static boolean isWhole(BigDecimal number) {
        return number.stripTrailingZeros().scale() <= 0;
    }
}
