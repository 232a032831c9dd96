package dev.lockstep.workload;

import com.google.common.collect.ImmutableList;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One operation of a trace.
 *
 * @param atNanos the time from the start of the workload
 * @param client the zero-based client index, or {@link #NEXT} if unspecified
 * @param kind the type of operation, or null if unspecified
 * @param key the key, or null if unspecified
 * @param valueBytes the value size, or {@link #SAMPLED} if unspecified
 */
record TraceRow(
        long atNanos,
        int client,
        @Nullable Kind kind,
        @Nullable String key,
        int valueBytes) {

    /** Selects the next client in round-robin order. */
    static final int NEXT = -1;

    /** Selects a size sampled from the operation mix. */
    static final int SAMPLED = -1;

    /** A row with no fields specified, so that all are sampled from the operation mix. */
    static final TraceRow ANY = new TraceRow(0, NEXT, null, null, SAMPLED);

    /** Returns a copy with the given time. */
    TraceRow at(long nanos) {
        return new TraceRow(nanos, client, kind, key, valueBytes);
    }

    /** The operation types of a trace, with their accepted names. */
    enum Kind {
        GET("get", "read", "get_lease"),
        PUT("put", "write", "set", "update", "insert", "set_lease"),
        APPEND("append"),
        DELETE("delete", "del", "remove"),
        CAS("cas", "compareandset", "compare_and_set", "compareandswap", "compare_and_swap");

        private final ImmutableList<String> names;

        Kind(String... names) {
            this.names = ImmutableList.copyOf(names);
        }

        /** Returns the kind with the given lower-case name, or null. */
        static @Nullable Kind named(String name) {
            for (Kind kind : values()) {
                if (kind.names.contains(name)) {
                    return kind;
                }
            }
            return null;
        }

        /** Returns the names of all kinds, for error messages. */
        static String allowed() {
            return Arrays.stream(values()).map(kind -> kind.names.get(0)).collect(Collectors.joining(", "));
        }
    }
}
