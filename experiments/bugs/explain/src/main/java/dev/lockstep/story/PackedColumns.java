package dev.lockstep.story;

import dev.lockstep.data.Varints;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.zip.GZIPOutputStream;

/** Encodes numbers and strings for embedding in a page: gzip-compressed, then Base64, which is safe in HTML. */
final class PackedColumns {

    private final Varints numbers = new Varints();

    /** Appends a number as an unsigned varint. */
    void add(long number) {
        if (number < 0) {
            throw new IllegalArgumentException("number=" + number + " must be at least 0");
        }
        numbers.add(number);
    }

    /** Returns the encoding of all numbers appended so far. */
    String packed() {
        return packed(numbers.toByteArray());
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
