package dev.lockstep.threads.files;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An immutable byte sequence. Trailing zeros are not stored, so preallocating a file takes little memory.
 *
 * @param head the bytes up to and including the last nonzero byte; never modified
 * @param length the number of bytes, including the trailing zeros
 */
@SuppressWarnings("ArrayRecordComponent")
record Block(byte[] head, int length) {
    private static final byte[] ZEROS = new byte[4096];

    /** Copies a range of a buffer without changing the buffer's position. */
    static Block of(ByteBuffer source, int index, int length) {
        int end = length;
        while (end >= ZEROS.length
                && source.slice(index + end - ZEROS.length, ZEROS.length).mismatch(ByteBuffer.wrap(ZEROS)) < 0) {
            end -= ZEROS.length;
        }
        while (end > 0 && source.get(index + end - 1) == 0) {
            end--;
        }
        byte[] head = new byte[end];
        source.get(index, head);
        return new Block(head, length);
    }

    /** Returns the bytes from one index up to, and excluding, another. */
    Block slice(int from, int to) {
        int start = Math.min(from, head.length);
        return new Block(of(ByteBuffer.wrap(head), start, Math.min(to, head.length) - start).head, to - from);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Block block && length == block.length && Arrays.equals(head, block.head);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(head) + length;
    }

    @Override
    public String toString() {
        return length + (head.length == 0 ? " zeros" : " bytes");
    }
}
