package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Rejects input that cannot fit in the heap, and builds out-of-memory messages. */
@Internal
public final class HeapLimit {

    private static final long BYTES_PER_MEGABYTE = 1_000_000;
    static final long MAX_ARRAY_LENGTH = Integer.MAX_VALUE - 8;

    private HeapLimit() {}

    /**
     * Rejects input that would not fit even in an empty heap.
     *
     * @param subject the input, such as {@code nodes=1000000}
     * @param minBytes a lower bound rather than an estimate, so that input that would fit is never rejected
     * @throws InvalidInputException if the maximum heap size is smaller
     */
    public static void require(String subject, long minBytes) {
        if (minBytes > Runtime.getRuntime().maxMemory()) {
            throw exceeded(subject, minBytes, remedy(minBytes));
        }
    }

    /** Returns the error for input that needs more than the maximum heap. */
    public static InvalidInputException exceeded(String subject, long minBytes, String remedies) {
        return new InvalidInputException(subject + " needs at least " + minBytes / BYTES_PER_MEGABYTE
                + " MB, but the maximum heap is " + maxMegabytes() + " MB: " + remedies);
    }

    /**
     * Reads a file that will be decoded into a single string.
     *
     * @param field the field or option that names the file
     * @throws InvalidInputException if the file is too large for the heap or for an array
     */
    static byte[] readAllBytes(String field, Path file) throws IOException {
        long bytes = Files.size(file);
        if (bytes > MAX_ARRAY_LENGTH) {
            throw new InvalidInputException(field + "=" + file + " has " + bytes
                    + " bytes, but must be smaller than 2 GiB, whatever the heap size in LOCKSTEP_JAVA_OPTS");
        }
        requireText(field + "=" + file, bytes);
        return Files.readAllBytes(file);
    }

    /** Rejects text of this size if it cannot be decoded in the heap. */
    static void requireText(String subject, long bytes) {
        // two copies are live together, and decoding at best halves the size
        require(subject, bytes + bytes / 2);
    }

    /** Returns a size above which {@link #requireText} rejects text. */
    static long maxTextBytes() {
        return Runtime.getRuntime().maxMemory() / 3 * 2 + 2;
    }

    /** Returns the error message for an exhausted heap. */
    public static String exhausted(String likelyCause) {
        return "out of memory with a maximum heap of " + maxMegabytes() + " MB. Likely cause: " + likelyCause
                + ". Reduce that, or " + remedy(Runtime.getRuntime().maxMemory());
    }

    /** Returns advice on raising the heap well above {@code bytes}. */
    public static String remedy(long bytes) {
        long gibibytes = Math.max(4, 2 * ((bytes >> 30) + 1));
        return "increase the heap, for example with LOCKSTEP_JAVA_OPTS=-Xmx" + gibibytes + "g";
    }

    private static long maxMegabytes() {
        return Runtime.getRuntime().maxMemory() / BYTES_PER_MEGABYTE;
    }
}
