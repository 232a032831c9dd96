package dev.lockstep.recorded;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * One line of a history: a process asks for something, or learns what became of it.
 *
 * @param line where it stands, from 1
 * @param process who; one that gets no answer is never heard of again
 * @param function what is asked for, such as {@code read}
 * @param key what it is about, where a field of its own says so
 * @param value what is written, or was read
 * @param found the value that a compare-and-set found, if that is told
 * @param hasError whether an error is named; then an operation that failed did so for another reason than its condition
 * @param time when it happened, in any unit; null if the line does not say
 */
record RecordedEvent(
        int line,
        Type type,
        String process,
        String function,
        @Nullable Object key,
        @Nullable Object value,
        @Nullable Object found,
        boolean hasError,
        @Nullable BigDecimal time) {

    boolean isInvocation() {
        return type == Type.INVOKE;
    }

    boolean isRead() {
        return function.equals("read") || function.equals("get");
    }

    /** The same event with another key and value. */
    RecordedEvent with(@Nullable Object newKey, @Nullable Object newValue) {
        return new RecordedEvent(line, type, process, function, newKey, newValue, found, hasError, time);
    }

    enum Type {
        /** The operation begins. */
        INVOKE,
        /** It took place. */
        OK,
        /** It did not take place. */
        FAIL,
        /** Nobody knows. */
        INFO;

        static @Nullable Type named(@Nullable Object name) {
            String typed = String.valueOf(name).strip();
            for (Type type : values()) {
                if (type.name().equalsIgnoreCase(typed)) {
                    return type;
                }
            }
            return null;
        }
    }
}
