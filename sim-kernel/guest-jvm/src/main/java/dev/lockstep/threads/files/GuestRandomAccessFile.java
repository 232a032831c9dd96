package dev.lockstep.threads.files;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.lockstep.threads.substitution.Replaces;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.jspecify.annotations.Nullable;

/** A random-access file on the node's disk. */
@Replaces(RandomAccessFile.class)
public class GuestRandomAccessFile implements DataInput, DataOutput, Closeable {
    private final GuestFileDescriptor descriptor;
    private final OpenFile file;
    private final DataInputStream input;

    public GuestRandomAccessFile(String name, String mode) throws FileNotFoundException {
        this(new File(name), mode);
    }

    public GuestRandomAccessFile(File file, String mode) throws FileNotFoundException {
        this(NodeFiles.pathOf(file), mode);
    }

    GuestRandomAccessFile(NodePath path, String mode) throws FileNotFoundException {
        file = switch (mode) {
            case "r" -> OpenFile.forStream(path, READ);
            case "rw" -> OpenFile.forStream(path, READ, WRITE, CREATE);
            case "rws", "rwd" -> OpenFile.forStream(path, READ, WRITE, CREATE, SYNC);
            default -> throw new IllegalArgumentException("mode=" + mode + " must be r, rw, rws or rwd");
        };
        descriptor = new GuestFileDescriptor(file);
        input = new DataInputStream(new GuestFileInputStream(descriptor));
    }

    public final GuestFileDescriptor getFD() {
        return descriptor;
    }

    public final FileChannel getChannel() {
        return descriptor.channel();
    }

    public long getFilePointer() throws IOException {
        return file.position();
    }

    public void seek(long position) throws IOException {
        file.seek(position);
    }

    public long length() throws IOException {
        return file.size();
    }

    public void setLength(long length) throws IOException {
        file.resize(length);
    }

    public int read() throws IOException {
        return file.read();
    }

    public int read(byte[] bytes) throws IOException {
        return file.read(ByteBuffer.wrap(bytes));
    }

    public int read(byte[] bytes, int offset, int length) throws IOException {
        return file.read(ByteBuffer.wrap(bytes, offset, length));
    }

    @Override
    public int skipBytes(int count) throws IOException {
        // negative if the position is beyond the end, as in the JDK
        int skipped = count <= 0 ? 0 : (int) Math.min(count, file.size() - file.position());
        file.seek(file.position() + skipped);
        return skipped;
    }

    @Override
    public final void readFully(byte[] bytes) throws IOException {
        input.readFully(bytes);
    }

    @Override
    public final void readFully(byte[] bytes, int offset, int length) throws IOException {
        input.readFully(bytes, offset, length);
    }

    @Override
    public final @Nullable String readLine() throws IOException {
        int next = file.read();
        if (next < 0) {
            return null;
        }
        StringBuilder line = new StringBuilder();
        for (; next >= 0 && next != '\n' && next != '\r'; next = file.read()) {
            line.append((char) next);
        }
        long position = file.position();
        if (next == '\r' && file.read() != '\n') {
            file.seek(position);
        }
        return line.toString();
    }

    @Override
    public void write(int value) throws IOException {
        file.write(ByteBuffer.wrap(new byte[] {(byte) value}));
    }

    @Override
    public void write(byte[] bytes) throws IOException {
        file.write(ByteBuffer.wrap(bytes));
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        file.write(ByteBuffer.wrap(bytes, offset, length));
    }

    @Override
    public final boolean readBoolean() throws IOException {
        return input.readBoolean();
    }

    @Override
    public final byte readByte() throws IOException {
        return input.readByte();
    }

    @Override
    public final int readUnsignedByte() throws IOException {
        return input.readUnsignedByte();
    }

    @Override
    public final short readShort() throws IOException {
        return input.readShort();
    }

    @Override
    public final int readUnsignedShort() throws IOException {
        return input.readUnsignedShort();
    }

    @Override
    public final char readChar() throws IOException {
        return input.readChar();
    }

    @Override
    public final int readInt() throws IOException {
        return input.readInt();
    }

    @Override
    public final long readLong() throws IOException {
        return input.readLong();
    }

    @Override
    public final float readFloat() throws IOException {
        return input.readFloat();
    }

    @Override
    public final double readDouble() throws IOException {
        return input.readDouble();
    }

    @Override
    public final String readUTF() throws IOException {
        return input.readUTF();
    }

    @Override
    public final void writeBoolean(boolean value) throws IOException {
        writeEncoded(out -> out.writeBoolean(value));
    }

    @Override
    public final void writeByte(int value) throws IOException {
        writeEncoded(out -> out.writeByte(value));
    }

    @Override
    public final void writeShort(int value) throws IOException {
        writeEncoded(out -> out.writeShort(value));
    }

    @Override
    public final void writeChar(int value) throws IOException {
        writeEncoded(out -> out.writeChar(value));
    }

    @Override
    public final void writeInt(int value) throws IOException {
        writeEncoded(out -> out.writeInt(value));
    }

    @Override
    public final void writeLong(long value) throws IOException {
        writeEncoded(out -> out.writeLong(value));
    }

    @Override
    public final void writeFloat(float value) throws IOException {
        writeEncoded(out -> out.writeFloat(value));
    }

    @Override
    public final void writeDouble(double value) throws IOException {
        writeEncoded(out -> out.writeDouble(value));
    }

    @Override
    public final void writeBytes(String value) throws IOException {
        byte[] lowBytes = new byte[value.length()];
        for (int i = 0; i < lowBytes.length; i++) {
            lowBytes[i] = (byte) value.charAt(i);
        }
        writeEncoded(out -> out.write(lowBytes));
    }

    @Override
    public final void writeChars(String value) throws IOException {
        writeEncoded(out -> out.writeChars(value));
    }

    @Override
    public final void writeUTF(String value) throws IOException {
        writeEncoded(out -> out.writeUTF(value));
    }

    @Override
    public void close() throws IOException {
        descriptor.close();
    }

    /** Encodes in memory first, because a {@link DataOutputStream} would hold its real monitor during a synchronous write. */
    private void writeEncoded(Encoding encoding) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        encoding.writeTo(new DataOutputStream(bytes));
        file.write(ByteBuffer.wrap(bytes.toByteArray()));
    }

    private interface Encoding {
        void writeTo(DataOutput out) throws IOException;
    }
}
