package dev.lockstep.control.search;

import dev.lockstep.data.DurationText;
import java.util.OptionalLong;

/** The type of the values in a range. */
public enum ValueKind {
    /** Non-negative integers. */
    WHOLE("integers such as 1..1024") {
        @Override
        public OptionalLong parse(String text) {
            // Floating-point fields are serialized with a fractional part.
            return text.matches("\\d{1,18}(\\.0)?")
                    ? OptionalLong.of(Long.parseLong(text.endsWith(".0") ? text.substring(0, text.length() - 2) : text))
                    : OptionalLong.empty();
        }

        @Override
        public String format(long value) {
            return Long.toString(value);
        }

        @Override
        long smallest(long high) {
            return 1;
        }
    },
    /** Durations, written with a unit and represented in nanoseconds. */
    DURATION("durations such as 1ms..1s") {
        @Override
        public OptionalLong parse(String text) {
            try {
                long nanos = DurationText.parseNanos(text);
                return nanos < 0 ? OptionalLong.empty() : OptionalLong.of(nanos);
            } catch (IllegalArgumentException noDuration) {
                return OptionalLong.empty();
            }
        }

        @Override
        public String format(long nanos) {
            return DurationText.formatNanos(nanos);
        }

        @Override
        long smallest(long high) {
            return Math.max(1, high >> 10);
        }
    };

    private final String description;

    ValueKind(String description) {
        this.description = description;
    }

    /** Returns a description with an example, for error messages. */
    public String description() {
        return description;
    }

    /** Parses a value, or returns empty if the text is not of this type. */
    public abstract OptionalLong parse(String text);

    /** Formats a value in the syntax of {@link #parse}. */
    public abstract String format(long value);

    /** Returns the smallest positive value of a range from 0 to {@code high}. */
    abstract long smallest(long high);
}
