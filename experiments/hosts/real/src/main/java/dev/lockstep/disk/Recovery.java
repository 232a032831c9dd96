package dev.lockstep.disk;

import dev.lockstep.coding.ObjectCoder;
import dev.lockstep.realtime.DiskWrite;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Reads the writes back from a storage file, discarding any torn tail left by a crash. */
final class Recovery {

    private final Path file;
    private final List<DiskWrite> writes = new ArrayList<>();

    /** The offset of the next entry or mark. */
    private long position = WriteFile.HEADER.length;

    private Recovery(Path file) {
        this.file = file;
    }

    /**
     * Returns the writes that make up the disk's content, or an empty list if the file does not exist.
     *
     * @throws IllegalArgumentException if it is not a storage file, or is corrupted; the message gives the offset
     */
    static List<DiskWrite> of(Path file) throws IOException {
        if (!Files.exists(file)) {
            return List.of();
        }
        Recovery recovery = new Recovery(file);
        recovery.read();
        return recovery.writes;
    }

    private void read() throws IOException {
        long size = Files.size(file);
        try (DataInputStream in = open(0)) {
            ObjectCoder coder = new ObjectCoder(format(in.readNBytes(WriteFile.HEADER.length)));
            while (readNext(coder, in, size)) {
                // until the end of the file or the first invalid record
            }
        }
        if (position < size && hasMarkAfter(position)) {
            throw new IllegalArgumentException(
                    file + " is corrupted at byte " + position + ": data that was already synced fails its checksum");
        }
    }

    /** Reads an entry or a mark. Returns false if there is no complete, valid one. */
    private boolean readNext(ObjectCoder coder, DataInputStream in, long size) throws IOException {
        try {
            int length = in.readInt();
            if (length == WriteFile.MARK) {
                boolean isValid = isMark(in, position);
                position += isValid ? WriteFile.MARK_BYTES : 0;
                return isValid;
            }
            if (length == WriteFile.PADDING) {
                long padding = in.readLong();
                long end = position + WriteFile.PADDING_HEAD_BYTES + padding;
                if (in.readInt() != WriteFile.checksum(padding) || padding <= 0 || end > size) {
                    return false;
                }
                in.skipNBytes(padding);
                position = end;
                return true;
            }
            if (length < 0 || length > size - position) {
                return false;
            }
            int checksum = in.readInt();
            byte[] entry = in.readNBytes(length);
            if (entry.length < length || WriteFile.checksum(entry) != checksum) {
                return false;
            }
            add(decode(coder, entry));
            position += 2L * Integer.BYTES + length;
            return true;
        } catch (EOFException e) {
            return false;
        }
    }

    private ObjectCoder.Format format(byte[] header) {
        if (Arrays.equals(header, WriteFile.HEADER)) {
            return ObjectCoder.Format.SELF_DESCRIBING;
        } else if (Arrays.equals(header, WriteFile.HEADER_3)) {
            return ObjectCoder.Format.STORAGE_3;
        } else if (Arrays.equals(header, WriteFile.HEADER_2)) {
            return ObjectCoder.Format.STORAGE_2;
        } else if (Arrays.equals(header, WriteFile.HEADER_1)) {
            return ObjectCoder.Format.STORAGE_1;
        }
        throw new IllegalArgumentException(file + " is not a storage file that this version can read");
    }

    private DiskWrite decode(ObjectCoder coder, byte[] entry) {
        try {
            return (DiskWrite) coder.read(entry);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(file + " cannot be read at byte " + position + ": " + e.getMessage(), e);
        }
    }

    private void add(DiskWrite write) {
        if (write instanceof DiskWrite.Replace replace) {
            writes.clear();
            writes.addAll(replace.content());
        } else {
            writes.add(write);
        }
    }

    /** Returns whether a valid sync mark follows the offset, which proves that the bytes there were once durable. */
    private boolean hasMarkAfter(long broken) throws IOException {
        try (DataInputStream in = open(broken)) {
            long word = 0;
            for (long read = broken + 1; ; read++) {
                word = word << Byte.SIZE | in.readUnsignedByte();
                if (word == WriteFile.MARK_WORD) {
                    long mark = read - Long.BYTES - Integer.BYTES;
                    // the magic word can also occur in data, so verify the offset and checksum
                    if (in.readLong() == mark && in.readInt() == WriteFile.checksum(mark)) {
                        return true;
                    }
                    read += Long.BYTES + Integer.BYTES;
                }
            }
        } catch (EOFException e) {
            return false;
        }
    }

    private static boolean isMark(DataInputStream in, long position) throws IOException {
        return in.readLong() == WriteFile.MARK_WORD
                && in.readLong() == position
                && in.readInt() == WriteFile.checksum(position);
    }

    private DataInputStream open(long from) throws IOException {
        DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)));
        in.skipNBytes(from);
        return in;
    }
}
