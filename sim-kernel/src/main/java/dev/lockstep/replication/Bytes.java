package dev.lockstep.replication;

import dev.lockstep.protocol.Value;
import dev.lockstep.random.Mix;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Writes big-endian numbers and length-prefixed arrays, and reads them from a buffer. */
final class Bytes {

    private static final int ABSENT = -1;

    private ByteBuffer buffer = ByteBuffer.allocate(64);

    Bytes putInt(int number) {
        reserve(Integer.BYTES).putInt(number);
        return this;
    }

    Bytes putLong(long number) {
        reserve(Long.BYTES).putLong(number);
        return this;
    }

    Bytes putArray(byte[] array) {
        putInt(array.length).reserve(array.length).put(array);
        return this;
    }

    Bytes putString(String string) {
        return putArray(string.getBytes(StandardCharsets.UTF_8));
    }

    /** Pads the text to the size of the value, so that the library stores and sends as many bytes as the workload specifies. */
    Bytes putValue(@Nullable Value value) {
        if (value == null) {
            return putInt(ABSENT);
        }
        int padding = value.sizeBytes() - value.length();
        putInt(padding).putString(value.text()).reserve(padding).position(buffer.position() + padding);
        return this;
    }

    byte[] toArray() {
        return Arrays.copyOf(buffer.array(), buffer.position());
    }

    static byte[] readArray(ByteBuffer in) {
        int length = in.getInt();
        if (length < 0 || length > in.remaining()) {
            throw new IllegalArgumentException("corrupted data: length=" + length + " must be from 0 to the remaining "
                    + in.remaining() + " bytes");
        }
        byte[] array = new byte[length];
        in.get(array);
        return array;
    }

    static String readString(ByteBuffer in) {
        return new String(readArray(in), StandardCharsets.UTF_8);
    }

    static @Nullable Value readOptionalValue(ByteBuffer in) {
        int padding = in.getInt();
        return padding == ABSENT ? null : readValue(in, padding);
    }

    static Value readValue(ByteBuffer in) {
        return readValue(in, in.getInt());
    }

    private static Value readValue(ByteBuffer in, int padding) {
        String text = readString(in);
        in.position(in.position() + padding);
        return new Value(text, text.length() + padding);
    }

    static long hash(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        long hash = bytes.length;
        while (in.hasRemaining()) {
            hash = Mix.mix(hash, in.remaining() >= Long.BYTES ? in.getLong() : in.get());
        }
        return hash;
    }

    private ByteBuffer reserve(int bytes) {
        if (buffer.remaining() < bytes) {
            buffer = ByteBuffer.allocate(2 * buffer.capacity() + bytes).put(buffer.flip());
        }
        return buffer;
    }
}
