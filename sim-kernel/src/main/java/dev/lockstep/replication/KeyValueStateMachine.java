package dev.lockstep.replication;

import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.KeyValueOperation.Append;
import dev.lockstep.protocol.KeyValueOperation.CompareAndSet;
import dev.lockstep.protocol.KeyValueOperation.Delete;
import dev.lockstep.protocol.KeyValueOperation.Get;
import dev.lockstep.protocol.KeyValueOperation.Put;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The default state machine: a map that supports every {@link KeyValueOperation}. */
public final class KeyValueStateMachine implements StateMachine {

    /** Where the value begins in a result, after the flag of its outcome. */
    static final int RESULT_VALUE_OFFSET = Integer.BYTES;

    private static final int GET = 0;
    private static final int PUT = 1;
    private static final int APPEND = 2;
    private static final int COMPARE_AND_SET = 3;
    private static final int DELETE = 4;

    private final TreeMap<String, Value> values = new TreeMap<>();

    /** Creates an empty map. */
    public KeyValueStateMachine() {}

    @Override
    public byte[] apply(byte[] command) {
        return apply(command, true);
    }

    byte[] apply(byte[] command, boolean isPadded) {
        ByteBuffer in = ByteBuffer.wrap(command);
        String key = Bytes.readString(in);
        int type = in.getInt();
        switch (type) {
            case PUT -> values.put(key, Bytes.readValue(in));
            case APPEND -> values.merge(key, Bytes.readValue(in), Value::append);
            case DELETE -> values.remove(key);
            case COMPARE_AND_SET -> {
                return compareAndSet(key, Bytes.readOptionalValue(in), Bytes.readValue(in), isPadded);
            }
            default -> throw new IllegalArgumentException("corrupted command: type=" + type + " must be a write");
        }
        return result(true, null, isPadded);
    }

    private byte[] compareAndSet(String key, @Nullable Value expected, Value update, boolean isPadded) {
        Value found = values.get(key);
        boolean matches = Objects.equals(found, expected);
        if (matches) {
            values.put(key, update);
        }
        return result(matches, found, isPadded);
    }

    @Override
    public byte[] query(byte[] query) {
        return query(query, true);
    }

    byte[] query(byte[] query, boolean isPadded) {
        return result(true, values.get(Bytes.readString(ByteBuffer.wrap(query))), isPadded);
    }

    @Override
    public byte[] snapshot() {
        // exact for ASCII text
        int expectedBytes = Integer.BYTES;
        for (Map.Entry<String, Value> entry : values.entrySet()) {
            expectedBytes += 3 * Integer.BYTES
                    + entry.getKey().length()
                    + entry.getValue().sizeBytes();
        }
        Bytes out = new Bytes(expectedBytes).putInt(values.size());
        values.forEach((key, value) -> out.putString(key).putValue(value, true));
        return out.toArray();
    }

    @Override
    public void restore(byte[] snapshot) {
        ByteBuffer in = ByteBuffer.wrap(snapshot);
        values.clear();
        for (int remaining = in.getInt(); remaining > 0; remaining--) {
            values.put(Bytes.readString(in), Bytes.readValue(in));
        }
    }

    @Override
    public byte[] encode(KeyValueOperation operation) {
        return encode(operation, true);
    }

    static byte[] encode(KeyValueOperation operation, boolean isPadded) {
        Bytes out = new Bytes().putString(operation.key());
        switch (operation) {
            case Put put -> out.putInt(PUT).putValue(put.value(), isPadded);
            case Append append -> out.putInt(APPEND).putValue(append.value(), isPadded);
            case CompareAndSet swap ->
                out.putInt(COMPARE_AND_SET).putValue(swap.expected(), isPadded).putValue(swap.update(), isPadded);
            case Get _ -> out.putInt(GET);
            case Delete _ -> out.putInt(DELETE);
        }
        return out.toArray();
    }

    @Override
    public Outcome decode(KeyValueOperation operation, byte[] result) {
        ByteBuffer in = ByteBuffer.wrap(result);
        return new Outcome(in.getInt() != 0, Bytes.readOptionalValue(in));
    }

    /** Reverses {@link #encode}. Returns empty for bytes in any other encoding. */
    static Optional<KeyValueOperation> operation(byte[] command) {
        ByteBuffer in = ByteBuffer.wrap(command);
        try {
            String key = Bytes.readString(in);
            KeyValueOperation operation = switch (in.getInt()) {
                case GET -> new Get(key);
                case PUT -> new Put(key, Bytes.readValue(in));
                case APPEND -> new Append(key, Bytes.readValue(in));
                case COMPARE_AND_SET -> new CompareAndSet(key, Bytes.readOptionalValue(in), Bytes.readValue(in));
                case DELETE -> new Delete(key);
                default -> null;
            };
            return in.hasRemaining() ? Optional.empty() : Optional.ofNullable(operation);
        } catch (BufferUnderflowException | IllegalArgumentException otherEncoding) {
            return Optional.empty();
        }
    }

    private static byte[] result(boolean applied, @Nullable Value value, boolean isPadded) {
        return new Bytes().putInt(applied ? 1 : 0).putValue(value, isPadded).toArray();
    }
}
