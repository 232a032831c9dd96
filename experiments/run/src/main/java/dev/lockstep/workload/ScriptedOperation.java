package dev.lockstep.workload;

import dev.lockstep.data.ByteSize;
import dev.lockstep.data.Default;
import dev.lockstep.data.DurationText;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.OperationKind;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One operation of a {@link Script}.
 *
 * @param at the invocation time, relative to the start of the run
 * @param client the zero-based index of the invoking client. Its node id is this number plus {@code nodes}
 * @param kind the type of operation
 * @param key the key to operate on. Only the clients of one group may use a key
 * @param value the value that a put, append or compare-and-set writes; otherwise null
 * @param expected the value that a compare-and-set expects; null to expect an absent key, and for other kinds
 * @param size the size of {@code value}, from its string length to 1 GiB; null to use its string length
 * @param server the only server to which the client may connect for a read, if the system is a whole server; null for
 *     any. The read is checked like any other
 */
public record ScriptedOperation(
        Duration at,
        int client,
        OperationKind kind,
        @Default("k0") String key,
        @Nullable String value,
        @Nullable String expected,
        @Nullable ByteSize size,
        @Nullable Integer server) {

    private static final long MAX_BYTES = 1L << 30;

    /** Validates that exactly the fields applicable to {@code kind} are set. */
    @Internal
    public ScriptedOperation {
        if (at.isNegative()) {
            throw new IllegalArgumentException("at=" + DurationText.format(at) + " must not be negative");
        }
        if (client < 0) {
            throw new IllegalArgumentException("client=" + client + " must be at least 0");
        }
        boolean writes = kind != OperationKind.GET && kind != OperationKind.DELETE;
        if (writes && (value == null || value.isEmpty())) {
            throw new IllegalArgumentException("value is missing, must be the string that " + kind + " writes");
        }
        if (!writes && (value != null || size != null)) {
            throw new IllegalArgumentException(
                    (value != null ? "value=" + value : "size=" + size) + " must not be set with kind=" + kind);
        }
        if (expected != null && kind != OperationKind.COMPARE_AND_SET) {
            throw new IllegalArgumentException("expected=" + expected + " requires kind=COMPARE_AND_SET");
        }
        if (server != null && (kind != OperationKind.GET || server < 0)) {
            throw new IllegalArgumentException("server=" + server + " must be at least 0, and requires kind=GET");
        }
        if (size != null && value != null && (size.bytes() < value.length() || size.bytes() > MAX_BYTES)) {
            throw new IllegalArgumentException(
                    "size=" + size + " must be between the length of the value, " + value.length() + "B, and 1GiB");
        }
    }

    /** Creates an operation that may use any server. */
    public ScriptedOperation(
            Duration at,
            int client,
            OperationKind kind,
            String key,
            @Nullable String value,
            @Nullable String expected,
            @Nullable ByteSize size) {
        this(at, client, kind, key, value, expected, size, null);
    }

    /** Returns a read of {@code key}. */
    public static ScriptedOperation get(Duration at, int client, String key) {
        return new ScriptedOperation(at, client, OperationKind.GET, key, null, null, null);
    }

    /** Returns a copy of this read that connects to only one server. */
    public ScriptedOperation fromServer(int id) {
        return new ScriptedOperation(at, client, kind, key, value, expected, size, id);
    }

    /** Returns a write of {@code value} to {@code key}. */
    public static ScriptedOperation put(Duration at, int client, String key, String value) {
        return new ScriptedOperation(at, client, OperationKind.PUT, key, value, null, null);
    }
}
