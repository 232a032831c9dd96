package dev.lockstep.story;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.zip.GZIPOutputStream;

/** Encodes numbers and strings for embedding in a page: gzip-compressed, then Base64, which is safe in HTML. */
final class PackedColumns {

    private static final int BITS = 7;
    private static final int MORE = 1 << BITS;

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    /**
     * Appends a number as an unsigned varint: seven bits per byte, least significant first, with the high bit set if
     * more follow.
     */
    void add(long number) {
        if (number < 0) {
            throw new IllegalArgumentException("number=" + number + " must be at least 0");
        }
        long rest = number;
        while (rest >= MORE) {
            bytes.write((int) (rest & (MORE - 1)) | MORE);
            rest >>>= BITS;
        }
        bytes.write((int) rest);
    }

    /** Returns the encoding of all numbers appended so far. */
    String packed() {
        return packed(bytes.toByteArray());
    }

    static String packed(String text) {
        return packed(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String packed(byte[] content) {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream packing = new GZIPOutputStream(packed)) {
            packing.write(content);
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory failed", e);
        }
        return Base64.getEncoder().encodeToString(packed.toByteArray());
    }
}
