package dev.lockstep.data;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** Opens input that may be gzipped. The content decides, not the name of the file. */
final class Gzip {

    private static final int BUFFER_BYTES = 1 << 16;

    private Gzip() {}

    /**
     * Returns the content of a file, uncompressed.
     *
     * @param place the file as {@code name=value}, for error messages
     * @param maxBytes the size to which it may expand
     * @throws InvalidInputException if it is truncated or corrupted, or expands past the limit or the heap
     */
    static InputStream open(String place, byte[] stored, long maxBytes) throws IOException {
        boolean isGzipped = stored.length >= 2
                && stored[0] == (byte) GZIPInputStream.GZIP_MAGIC
                && stored[1] == (byte) (GZIPInputStream.GZIP_MAGIC >> Byte.SIZE);
        if (!isGzipped) {
            return new ByteArrayInputStream(stored);
        }
        // the size in the trailer is modulo 4 GiB and covers only the last member, so count in a pass that keeps
        // nothing
        long bytes = expandedBytes(place, stored, Math.min(maxBytes, HeapLimit.maxTextBytes()) + 1);
        if (bytes > maxBytes) {
            throw new InvalidInputException(place + " must expand to at most " + maxBytes + " bytes, but has more");
        }
        HeapLimit.requireText(place + ", uncompressed,", bytes);
        return inflating(stored);
    }

    private static long expandedBytes(String place, byte[] stored, long limit) throws IOException {
        try (InputStream content = inflating(stored)) {
            byte[] buffer = new byte[BUFFER_BYTES];
            long bytes = 0;
            for (int read = 0; read >= 0 && bytes < limit; read = content.read(buffer)) {
                bytes += read;
            }
            return bytes;
        } catch (EOFException e) {
            throw new InvalidInputException(place + " is a truncated gzip file: download or compress it again", e);
        } catch (ZipException e) {
            throw new InvalidInputException(
                    place + " is a corrupted gzip file (" + e.getMessage() + "): download or compress it again", e);
        }
    }

    private static InputStream inflating(byte[] stored) throws IOException {
        return new GZIPInputStream(new ByteArrayInputStream(stored), BUFFER_BYTES);
    }
}
