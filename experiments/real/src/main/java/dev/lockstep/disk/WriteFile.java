package dev.lockstep.disk;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/**
 * The format of a file of writes. It begins with a name and a version; entries follow: length, checksum, and that many bytes. Between
 * them are marks: a length of -1, a word, the place of the mark in the file, and a checksum. Where a mark is, all before it is durable. So
 * what is broken in front of a mark was damaged, and what is broken behind the last one may have been torn by the end of the machine.
 */
final class WriteFile {

    static final byte[] HEADER = "LOCKSTEP DISK 2\n".getBytes(StandardCharsets.US_ASCII);

    /** Format 1 has the same framing, but its entries do not name their fields. */
    static final byte[] HEADER_1 = "LOCKSTEP DISK 1\n".getBytes(StandardCharsets.US_ASCII);

    static final int MARK = -1;
    static final long MARK_WORD = 0x4C4F434B6D61726BL;
    static final int MARK_BYTES = Integer.BYTES + 2 * Long.BYTES + Integer.BYTES;

    private WriteFile() {}

    static int checksum(byte[] bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, 0, bytes.length);
        return (int) checksum.getValue();
    }

    /** The checksum of a mark at this place. */
    static int checksum(long position) {
        return Long.hashCode(position * MARK_WORD);
    }

    /** Bytes for the end of a file. */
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
