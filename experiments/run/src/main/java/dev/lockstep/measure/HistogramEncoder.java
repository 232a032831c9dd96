package dev.lockstep.measure;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** Writes HdrHistogram's uncompressed V2 encoding in time proportional to the number of non-empty buckets. */
final class HistogramEncoder {

    private static final int COOKIE = 0x1c849313;
    private static final int HEADER_BYTES = 40;
    private static final int MAX_NUMBER_BYTES = 9;

    /** With three significant digits, each power of two has 1,024 buckets. */
    private static final int BUCKET_BITS = 10;

    private final byte[] bytes;
    private int length = HEADER_BYTES;
    private int nextIndex;

    private HistogramEncoder(int buckets) {
        bytes = new byte[HEADER_BYTES + 2 * MAX_NUMBER_BYTES * (buckets + 1)];
    }

    /** Encodes latencies of {@link Histograms#DIGITS} digits as the smallest histogram that holds them. */
    static byte[] encode(RecordedLatencies latencies) {
        HistogramEncoder encoder = new HistogramEncoder(latencies.buckets());
        latencies.forEach(encoder::putBucket);
        if (latencies.count() == 0) {
            encoder.putBucket(0, 0);
        }
        ByteBuffer.wrap(encoder.bytes)
                .putInt(COOKIE)
                .putInt(encoder.length - HEADER_BYTES)
                .putInt(0) // normalizing index offset
                .putInt(Histograms.DIGITS)
                .putLong(1) // lowest discernible value
                .putLong(Math.max(2, latencies.maxNanos()))
                .putDouble(1); // conversion ratio
        return Arrays.copyOf(encoder.bytes, encoder.length);
    }

    private void putBucket(long nanos, long count) {
        int shift = Math.max(0, Long.SIZE - 1 - Long.numberOfLeadingZeros(nanos) - BUCKET_BITS);
        int index = (shift << BUCKET_BITS) + (int) (nanos >>> shift);
        int empty = index - nextIndex;
        if (empty > 0) {
            putNumber(empty == 1 ? 0 : -empty);
        }
        putNumber(count);
        nextIndex = index + 1;
    }

    /** Writes ZigZag LEB128, in the variant whose ninth byte has eight bits. */
    private void putNumber(long value) {
        long rest = (value << 1) ^ (value >> 63);
        for (int i = 1; i < MAX_NUMBER_BYTES && rest >>> 7 != 0; i++) {
            bytes[length++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[length++] = (byte) rest;
    }
}
