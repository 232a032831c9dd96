package dev.lockstep.recorded;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * One line of a history: the invocation or the completion of an operation.
 *
 * @param line the line number, starting at 1
 * @param process the sequential client; a process whose operation has an unknown outcome is not reused
 * @param function the operation's name, such as {@code read}
 * @param client the node id of the client that ran the process, or null if the history does not record it
 * @param key the key, if the line has one
 * @param value the value written or read
 * @param found the value that a compare-and-set observed, if recorded
 * @param hasError whether the line names an error, in which case a failure was not caused by the operation's condition
 * @param time the timestamp in any unit, or null if the line has none
 */
record RecordedEvent(
        int line,
        Type type,
        String process,
        @Nullable Long client,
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

    /** Returns a copy with the given key and value. */
    RecordedEvent with(@Nullable Object newKey, @Nullable Object newValue) {
        return new RecordedEvent(line, type, process, client, function, newKey, newValue, found, hasError, time);
    }

    enum Type {
        /** The operation was invoked. */
        INVOKE,
        /** The operation took effect. */
        OK,
        /** The operation did not take effect. */
        FAIL,
        /** The outcome is unknown. */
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

    /** Returns the name of the caller: the client, as in the output of a run, or else the process. */
    String caller() {
        return client == null ? "process " + process : "client " + client;
    }
}
