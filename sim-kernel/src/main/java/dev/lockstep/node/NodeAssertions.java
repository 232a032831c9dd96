package dev.lockstep.node;

import java.util.Locale;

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

    @SuppressWarnings("AnnotateFormatMethod") // the format is a parameter of the callers too
    private static IllegalStateException failure(String message, Object... values) {
        return new IllegalStateException("assertion failed: " + String.format(Locale.ROOT, message, values));
    }
}
