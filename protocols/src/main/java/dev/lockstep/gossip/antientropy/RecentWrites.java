package dev.lockstep.gossip.antientropy;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.lockstep.protocol.Value;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The values of the latest versions of one key. On real threads, they share the heap that is being measured, so all but the newest
 * are packed into one array. That takes about 25 bytes for a value of the built-in workloads, instead of 150 as objects.
 */
final class RecentWrites {

    /** Bounds the memory per key. A response from a replica that lags by more writes is not checked. */
    static final int CAPACITY = 8;

    private static final int MAX_PACKED_TEXT = 64;
    private static final int HEADER_BYTES = Version.WIRE_BYTES + Integer.BYTES + 1;
    private static final int NOT_PACKED = -1;
    private static final byte[] EMPTY = {};

    // the newest version, whose object would cost a cache miss
    private long newestNanos;
    private int newestNode;
    private @Nullable Value newestValue;

    /** The older writes, latest first. Each has its version, the value's size, the length of its text, and that text. */
    private byte[] older = EMPTY;

    /** The values of the older writes whose text is long or not ASCII, by position. Null until there is one. */
    private @Nullable Value @Nullable [] unpacked;

    /** Records the first write of a key. The value is null if it is unknown. */
    RecentWrites(Version version, @Nullable Value value) {
        newestNanos = version.timeNanos();
        newestNode = version.node();
        newestValue = value;
    }

    void add(Version version, @Nullable Value value) {
        byte[] text = newestValue == null ? null : shortText(newestValue);
        int retainedBytes = 0;
        for (int i = 0; i < CAPACITY - 2 && retainedBytes < older.length; i++) {
            retainedBytes = next(retainedBytes);
        }
        older = ByteBuffer.allocate(HEADER_BYTES + (text == null ? 0 : text.length) + retainedBytes)
                .putLong(newestNanos)
                .putInt(newestNode)
                .putInt(newestValue == null ? 0 : newestValue.sizeBytes())
                .put((byte) (text == null ? NOT_PACKED : text.length))
                .put(text == null ? EMPTY : text)
                .put(older, 0, retainedBytes)
                .array();
        if (unpacked == null && text == null && newestValue != null) {
            unpacked = new Value[CAPACITY - 1];
        }
        if (unpacked != null) {
            System.arraycopy(unpacked, 0, unpacked, 1, unpacked.length - 1);
            unpacked[0] = text == null ? newestValue : null;
        }
        newestNanos = version.timeNanos();
        newestNode = version.node();
        newestValue = value;
    }

    /** Returns the value of the latest write with this version, or null if that is unknown or forgotten. */
    @Nullable
    Value valueOf(Version version) {
        if (newestNanos == version.timeNanos() && newestNode == version.node()) {
            return newestValue;
        }
        ByteBuffer in = ByteBuffer.wrap(older);
        for (int i = 0, start = 0; start < older.length; i++, start = next(start)) {
            if (in.position(start).getLong() == version.timeNanos() && in.getInt() == version.node()) {
                int sizeBytes = in.getInt();
                int length = in.get();
                if (length == NOT_PACKED) {
                    return unpacked == null ? null : unpacked[i];
                }
                return new Value(new String(older, in.position(), length, US_ASCII), sizeBytes);
            }
        }
        return null;
    }

    private int next(int start) {
        return start + HEADER_BYTES + Math.max(0, older[start + HEADER_BYTES - 1]);
    }

    private static byte @Nullable [] shortText(Value value) {
        if (value.length() > MAX_PACKED_TEXT) {
            return null;
        }
        String text = value.text();
        byte[] bytes = new byte[text.length()];
        for (int i = 0; i < bytes.length; i++) {
            if (text.charAt(i) > Byte.MAX_VALUE) {
                return null;
            }
            bytes[i] = (byte) text.charAt(i);
        }
        return bytes;
    }
}
