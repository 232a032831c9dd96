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
 * An inclusive numeric range, such as {@code 0..0.2 step 0.05} or {@code 10ms..1s}. A stepped range written in a single
 * unit keeps that unit; other ranges of a {@link Quantity} are converted to its smallest unit.
 *
 * @param text the range as originally written
 * @param first the first value
 * @param last the last value
 * @param step the increment, which is negative for a descending range; null for a range that is sampled
 * @param unit the unit common to all numbers; empty if they have none or {@code quantity} is set
 * @param quantity the kind of quantity, or null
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

    /** The precision of sampled values in digits, which keeps them readable. */
    private static final int DIGITS = 3;

    /**
     * Parses a range. Returns empty if the text does not have range syntax.
     *
     * @throws IllegalArgumentException if the range is invalid; the message is phrased to follow the range's text
     */
    static Optional<NumberRange> parse(String text) {
        Matcher form = FORM.matcher(text);
        if (!form.matches()) {
            return Optional.empty();
        }
        boolean hasStep = form.group(5) != null;
        String unit = form.group(4);
        // Zero needs no unit, as in 0..20ms.
        boolean isZeroFirst = form.group(2).isEmpty() && new BigDecimal(form.group(1)).signum() == 0;
        NumberRange range;
        boolean isOneUnit = (form.group(2).equals(unit) || isZeroFirst)
                && (!hasStep || form.group(6).equals(unit));
        // Sampled quantities use the smallest unit, which rules out values such as half a byte.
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

    /** Returns the formatted values of a range with a step. */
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

    /**
     * Returns whether both endpoints are unitless integers, in which case the range alone does not say whether
     * fractions are allowed.
     */
    boolean hasIntegerEndpoints() {
        return unit.isEmpty() && quantity == null && isInteger(first) && isInteger(last);
    }

    /**
     * Maps a unit coordinate to a value of a range without a step.
     *
     * @param coordinate the coordinate in [0, 1), where 0 is the first value
     * @param isInteger whether to produce only integers
     */
    String at(double coordinate, boolean isInteger) {
        BigDecimal span = last.subtract(first);
        if (isInteger) {
            BigDecimal count = span.add(BigDecimal.ONE);
            return text(first.add(BigDecimal.valueOf(coordinate).multiply(count).setScale(0, RoundingMode.FLOOR)));
        }
        // Precision is relative to the magnitude of the span.
        int scale = DIGITS - (span.precision() - span.scale() - 1);
        BigDecimal value = first.add(span.multiply(BigDecimal.valueOf(coordinate)))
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

    private static boolean isInteger(BigDecimal number) {
        return number.stripTrailingZeros().scale() <= 0;
    }
}
