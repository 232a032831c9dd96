package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Rejects input that cannot fit the heap, and words the messages about too little memory. */
@Internal
public final class HeapLimit {

    private static final long BYTES_PER_MEGABYTE = 1_000_000;
    private static final long MAX_ARRAY_LENGTH = Integer.MAX_VALUE - 8;

    private HeapLimit() {}

    /**
     * Rejects what cannot fit even an empty heap.
     *
     * @param subject the input, such as {@code nodes=1000000}
     * @param minBytes a lower bound, not an estimate, so that nothing is rejected that would fit
     * @throws InvalidInputException if the maximum heap is smaller
     */
    public static void require(String subject, long minBytes) {
        if (minBytes > Runtime.getRuntime().maxMemory()) {
            throw new InvalidInputException(subject + " needs at least " + minBytes / BYTES_PER_MEGABYTE
                    + " MB, but the maximum heap is " + maxMegabytes() + " MB: " + remedy(minBytes));
        }
    }

    /**
     * Reads a file that is going to be decoded as one string.
     *
     * @param field the field or option that names the file
     * @throws InvalidInputException if it is too large for the heap or for an array
     */
    public static byte[] readAllBytes(String field, Path file) throws IOException {
        long bytes = Files.size(file);
        if (bytes > MAX_ARRAY_LENGTH) {
            throw new InvalidInputException(field + "=" + file + " has " + bytes
                    + " bytes, but must be smaller than 2 GiB, whatever the heap size in LOCKSTEP_JAVA_OPTS");
        }
        // the bytes and the string are live together, and decoding at best halves the size
        require(field + "=" + file, bytes + bytes / 2);
        return Files.readAllBytes(file);
    }

    /** The line that reports an exhausted heap. */
    public static String exhausted(String likelyCause) {
        return "out of memory with a maximum heap of " + maxMegabytes() + " MB. Likely cause: " + likelyCause
                + ". Reduce that, or " + remedy(Runtime.getRuntime().maxMemory());
    }

    /** How to get a heap well above this size. */
    public static String remedy(long bytes) {
        long gibibytes = Math.max(4, 2 * ((bytes >> 30) + 1));
        return "increase the heap, for example with LOCKSTEP_JAVA_OPTS=-Xmx" + gibibytes + "g";
    }

    private static long maxMegabytes() {
        return Runtime.getRuntime().maxMemory() / BYTES_PER_MEGABYTE;
    }
}
