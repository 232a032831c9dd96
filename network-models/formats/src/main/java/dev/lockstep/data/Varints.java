package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.util.Arrays;

/**
 * A growing list of numbers, stored as unsigned varints: seven bits per byte, least significant first, with the high bit set if more
 * follow. A negative number takes ten bytes.
 */
@Internal
public final class Varints {
    private static final int BITS = 7;
    private static final int MORE = 1 << BITS;
    private static final int MAX_BYTES = 10;

    private byte[] bytes = new byte[4 * MAX_BYTES];
    private int size;

    public void add(long number) {
        if (bytes.length - size < MAX_BYTES) {
            bytes = Arrays.copyOf(bytes, size + Math.max(MAX_BYTES, size / 2));
        }
        long rest = number;
        while (rest >>> BITS != 0) {
            bytes[size++] = (byte) (rest | MORE);
            rest >>>= BITS;
        }
        bytes[size++] = (byte) rest;
    }

    public int sizeBytes() {
        return size;
    }

    public byte[] toByteArray() {
        return Arrays.copyOf(bytes, size);
    }

    /** Reads the numbers of {@link #toByteArray} in order. */
    public static final class Reader {
        private final byte[] bytes;
        private int position;

        public Reader(byte[] bytes) {
            this.bytes = bytes;
        }

        public boolean hasNext() {
            return position < bytes.length;
        }

        public long next() {
            long number = 0;
            for (int shift = 0; ; shift += BITS) {
                byte digit = bytes[position++];
                number |= (long) (digit & (MORE - 1)) << shift;
                if (digit >= 0) {
                    return number;
                }
            }
        }

        public int nextInt() {
            return Math.toIntExact(next());
        }
    }
}
