package dev.lockstep.node;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Assertions of a node about its own state. They are always on and allocate nothing when they pass. One that fails is a bug in the node,
 * whatever other nodes have sent, and ends the run with the violation {@code node-failed}.
 */
@Internal
public final class NodeAssertions {

    private NodeAssertions() {}

    /** Throws an {@link IllegalStateException} unless the condition holds; the message has one {@code %d}. */
    public static void check(boolean condition, String message, long value) {
        if (!condition) {
            throw failure(message, value);
        }
    }

    /** As above, for a message with two values. */
    public static void check(boolean condition, String message, long first, long second) {
        if (!condition) {
            throw failure(message, first, second);
        }
    }

    /** As above, for a message without values. */
    public static void check(boolean condition, String message) {
        if (!condition) {
            throw failure("%s", message);
        }
    }

    /** The negation. This and the comparisons below leave no branch in the caller, which coverage would report as never taken. */
    public static void checkNot(boolean condition, String message) {
        check(!condition, message);
    }

    /** Asserts {@code value <= limit}. The message states the rule; both values are appended to it. */
    public static void checkAtMost(long value, long limit, String message) {
        if (value > limit) {
            throw comparisonFailure(message, value, "<=", limit);
        }
    }

    /** Asserts {@code value < limit}. */
    public static void checkBelow(long value, long limit, String message) {
        if (value >= limit) {
            throw comparisonFailure(message, value, "<", limit);
        }
    }

    /** Asserts {@code value == expected}. */
    public static void checkEqual(long value, long expected, String message) {
        if (value != expected) {
            throw comparisonFailure(message, value, "==", expected);
        }
    }

    /** Asserts that both are the same object or enum constant. */
    @SuppressWarnings("ReferenceEquality") // identity is what is asserted
    public static void checkSame(@Nullable Object value, @Nullable Object expected, String message) {
        check(value == expected, message);
    }

    private static IllegalStateException comparisonFailure(String message, long left, String relation, long right) {
        return failure("%s (expected %d %s %d)", message, left, relation, right);
    }

    @SuppressWarnings("AnnotateFormatMethod") // the format is a parameter of the callers too
    private static IllegalStateException failure(String message, Object... values) {
        return new IllegalStateException("assertion failed: " + String.format(Locale.ROOT, message, values));
    }
}
