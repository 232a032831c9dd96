package dev.lockstep.data;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;

/** Argument checks. Each throws {@link IllegalArgumentException} with {@code name=value} and the allowed values. */
public final class Quantities {

    private Quantities() {}

    /** Checks that a duration is not negative. */
    public static void requireNotNegative(String name, Duration value) {
        if (value.isNegative()) {
            throw invalid(name, DurationText.format(value), "must not be negative");
        }
    }

    /** Checks that a duration is positive. */
    public static void requirePositive(String name, Duration value) {
        if (value.isNegative() || value.isZero()) {
            throw invalid(name, DurationText.format(value), "must be above 0s");
        }
    }

    /** Checks that one duration is at least another. */
    public static void requireAtLeast(String name, Duration value, String otherName, Duration other) {
        if (value.compareTo(other) < 0) {
            throw invalid(
                    name,
                    DurationText.format(value),
                    "must not be below " + otherName + "=" + DurationText.format(other));
        }
    }

    /** Checks that one duration is greater than another. */
    public static void requireAbove(String name, Duration value, String otherName, Duration other) {
        if (value.compareTo(other) <= 0) {
            throw invalid(
                    name, DurationText.format(value), "must be above " + otherName + "=" + DurationText.format(other));
        }
    }

    /** Checks that a number is finite and positive. */
    public static void requirePositive(String name, double value) {
        if (!(value > 0 && value < Double.POSITIVE_INFINITY)) {
            throw invalid(name, value, "must be a finite number above 0");
        }
    }

    /** Checks that a number is not negative. */
    public static void requireNotNegative(String name, long value) {
        if (value < 0) {
            throw invalid(name, value, "must not be negative");
        }
    }

    /** Checks that a number is in [0, 1]. */
    public static void requireProbability(String name, double value) {
        if (!(value >= 0 && value <= 1)) {
            throw invalid(name, value, "must be a probability between 0 and 1");
        }
    }

    /** Checks that a collection is not empty. */
    public static void requireNotEmpty(String name, Collection<?> values) {
        if (values.isEmpty()) {
            throw invalid(name, values, "must not be empty");
        }
    }

    /** Checks that a quantile function has at least one point, increasing probabilities and non-decreasing values. */
    static void requireRising(String name, double[] probabilities, double[] values) {
        boolean holds = probabilities.length > 0;
        for (int i = 1; i < probabilities.length && holds; i++) {
            holds = probabilities[i] > probabilities[i - 1] && values[i] >= values[i - 1];
        }
        if (!holds) {
            throw invalid(
                    name,
                    Arrays.toString(probabilities),
                    "must be points with increasing probabilities and non-decreasing values");
        }
    }

    /** Converts a duration to nanoseconds as a double, which is exact below 2^53 ns (104 days). */
    static double nanos(Duration value) {
        return (double) value.toNanos();
    }

    private static IllegalArgumentException invalid(String name, Object value, String rule) {
        return new IllegalArgumentException(name + "=" + value + " " + rule);
    }
}
