package dev.lockstep.measure;

import com.google.common.primitives.Ints;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.PriorityQueue;
import java.util.zip.Adler32;
import org.jspecify.annotations.Nullable;

/**
 * Writes the zlib format (RFC 1950, RFC 1951) with identical output on every JDK. {@link java.util.zip.Deflater} cannot
 * guarantee that, because it uses the platform's zlib. The output is a single Huffman-coded block without
 * back-references, since histograms have many repeated bytes but few repeated strings.
 */
final class ZlibWriter {

    private static final int LITERALS = 256;
    private static final int END_OF_BLOCK = 256;
    private static final int SYMBOLS = 257;
    private static final int MAX_CODE_LENGTH = 15;

    /** The order in which the lengths of the code length codes are written (RFC 1951, 3.2.7). */
    private static final int[] ORDER = {16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15};
    /** A fixed, complete Huffman code for the code lengths, including symbols 17 and 18 for runs of zeros. */
    private static final int[] LENGTHS_OF_LENGTHS = {4, 4, 4, 4, 4, 4, 4, 4, 4, 4, 4, 4, 5, 5, 5, 5, 0, 4, 4};

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private int bits;
    private int bitCount;

    private ZlibWriter() {}

    /** Compresses the bytes into the zlib format. */
    static byte[] deflate(byte[] bytes) {
        return new ZlibWriter().write(bytes);
    }

    private byte[] write(byte[] bytes) {
        // Header: deflate with a 32 KiB window and no dictionary.
        out.write(0x78);
        out.write(0x01);
        long[] counts = new long[SYMBOLS];
        for (byte value : bytes) {
            counts[value & 0xff]++;
        }
        counts[END_OF_BLOCK] = 1;
        int[] lengths = lengths(counts);
        // Final block, with dynamic Huffman codes.
        put(0b101, 3);
        writeLengths(lengths);
        int[] codes = codes(lengths);
        for (byte value : bytes) {
            put(codes[value & 0xff], lengths[value & 0xff]);
        }
        put(codes[END_OF_BLOCK], lengths[END_OF_BLOCK]);
        put(0, (Byte.SIZE - bitCount) % Byte.SIZE);
        Adler32 sum = new Adler32();
        sum.update(bytes);
        for (int shift = 24; shift >= 0; shift -= Byte.SIZE) {
            out.write((int) (sum.getValue() >>> shift));
        }
        return out.toByteArray();
    }

    /** Writes the code lengths of the literals and of one unused distance code. */
    private void writeLengths(int[] lengths) {
        put(0, 5);
        put(0, 5);
        put(ORDER.length - 4, 4);
        for (int symbol : ORDER) {
            put(LENGTHS_OF_LENGTHS[symbol], 3);
        }
        int[] codes = codes(LENGTHS_OF_LENGTHS);
        int[] all = Arrays.copyOf(lengths, SYMBOLS + 1);
        for (int i = 0; i < all.length; ) {
            int zeros = 0;
            while (i + zeros < all.length && zeros < 138 && all[i + zeros] == 0) {
                zeros++;
            }
            int symbol = zeros > 10 ? 18 : zeros > 2 ? 17 : all[i];
            put(codes[symbol], LENGTHS_OF_LENGTHS[symbol]);
            if (symbol == 18) {
                put(zeros - 11, 7);
            } else if (symbol == 17) {
                put(zeros - 3, 3);
            }
            i += symbol > MAX_CODE_LENGTH ? zeros : 1;
        }
    }

    /** Appends {@code count} bits, least significant bit first. */
    private void put(int value, int count) {
        bits |= value << bitCount;
        bitCount += count;
        while (bitCount >= Byte.SIZE) {
            out.write(bits);
            bits >>>= Byte.SIZE;
            bitCount -= Byte.SIZE;
        }
    }

    /**
     * Computes the canonical codes for the given lengths (RFC 1951, 3.2.2). They are bit-reversed, because codes are
     * written most significant bit first.
     */
    private static int[] codes(int[] lengths) {
        int[] counts = new int[MAX_CODE_LENGTH + 1];
        for (int length : lengths) {
            counts[length]++;
        }
        int[] next = new int[MAX_CODE_LENGTH + 1];
        for (int length = 1; length < MAX_CODE_LENGTH; length++) {
            next[length + 1] = (next[length] + counts[length]) << 1;
        }
        int[] codes = new int[lengths.length];
        for (int symbol = 0; symbol < lengths.length; symbol++) {
            int length = lengths[symbol];
            if (length > 0) {
                codes[symbol] = Integer.reverse(next[length]++) >>> (Integer.SIZE - length);
            }
        }
        return codes;
    }

    /**
     * Computes Huffman code lengths. If a code is too long, the counts are halved, rounding up, and the computation is
     * repeated.
     */
    private static int[] lengths(long[] counts) {
        int[] lengths = new int[counts.length];
        PriorityQueue<Tree> trees = new PriorityQueue<>();
        for (int symbol = 0; symbol < counts.length; symbol++) {
            if (counts[symbol] > 0) {
                trees.add(new Tree(counts[symbol], symbol, null, null));
            }
        }
        if (trees.size() == 1) {
            // The input is empty, but a code needs at least two symbols.
            trees.add(new Tree(1, 0, null, null));
        }
        for (int number = LITERALS + 1; trees.size() > 1; number++) {
            Tree rarest = trees.remove();
            Tree second = trees.remove();
            trees.add(new Tree(rarest.count + second.count, number, rarest, second));
        }
        trees.remove().measure(0, lengths);
        if (Ints.max(lengths) > MAX_CODE_LENGTH) {
            return lengths(Arrays.stream(counts).map(count -> (count + 1) / 2).toArray());
        }
        return lengths;
    }

    /** A node of the Huffman tree. {@code number} breaks ties between equal counts. */
    private record Tree(
            long count,
            int number,
            @Nullable Tree left,
            @Nullable Tree right) implements Comparable<Tree> {

        @Override
        public int compareTo(Tree other) {
            return count == other.count ? Integer.compare(number, other.number) : Long.compare(count, other.count);
        }

        void measure(int depth, int[] lengths) {
            if (left == null || right == null) {
                lengths[number] = depth;
            } else {
                left.measure(depth + 1, lengths);
                right.measure(depth + 1, lengths);
            }
        }
    }
}
