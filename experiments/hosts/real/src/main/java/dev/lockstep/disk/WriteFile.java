package dev.lockstep.disk;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/**
 * The format of a storage file. A header with a name and version is followed by entries, each a length, a checksum and
 * a payload. Sync marks lie between the entries: a length of -1, a magic word, the mark's own offset and a checksum.
 *
 * <p>Everything before a mark was durable when the mark was written. An invalid entry before a mark is therefore
 * corruption, whereas one after the last mark may be a write torn by a crash.
 */
final class WriteFile {

    static final byte[] HEADER = "LOCKSTEP DISK 4\n".getBytes(StandardCharsets.US_ASCII);

    /** Format 3 has only the elements of a user's collection, and lacks settings such as a queue's capacity. */
    static final byte[] HEADER_3 = "LOCKSTEP DISK 3\n".getBytes(StandardCharsets.US_ASCII);

    /** Format 2 has no padding, modeled sizes or comparators. */
    static final byte[] HEADER_2 = "LOCKSTEP DISK 2\n".getBytes(StandardCharsets.US_ASCII);

    /** Format 1 has the same framing, but its entries do not name their fields. */
    static final byte[] HEADER_1 = "LOCKSTEP DISK 1\n".getBytes(StandardCharsets.US_ASCII);

    /** Precedes a count, its checksum, and that many bytes, which stand for payloads and are never read. */
    static final int PADDING = -2;

    static final int PADDING_HEAD_BYTES = 2 * Integer.BYTES + Long.BYTES;

    static final int MARK = -1;
    static final long MARK_WORD = 0x4C4F434B6D61726BL;
    static final int MARK_BYTES = Integer.BYTES + 2 * Long.BYTES + Integer.BYTES;

    private WriteFile() {}

    static int checksum(byte[] bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, 0, bytes.length);
        return (int) checksum.getValue();
    }

    /** Returns the checksum of a mark at the given offset. */
    static int checksum(long position) {
        return Long.hashCode(position * MARK_WORD);
    }

    /** A buffer of records to append to a file. */
    static final class Batch {

        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final DataOutputStream out = new DataOutputStream(bytes);

        void header() {
            bytes.writeBytes(HEADER);
        }

        void mark(long position) {
            try {
                out.writeInt(MARK);
                out.writeLong(MARK_WORD);
                out.writeLong(position);
                out.writeInt(checksum(position));
            } catch (IOException e) {
                throw new UncheckedIOException("in memory", e);
            }
        }

        void entry(byte[] entry) {
            try {
                out.writeInt(entry.length);
                out.writeInt(checksum(entry));
                out.write(entry);
            } catch (IOException e) {
                throw new UncheckedIOException("in memory", e);
            }
        }

        byte[] take() {
            byte[] taken = bytes.toByteArray();
            bytes.reset();
            return taken;
        }
    }
}
