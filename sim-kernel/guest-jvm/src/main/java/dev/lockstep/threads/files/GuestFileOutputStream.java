package dev.lockstep.threads.files;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.lockstep.threads.substitution.Replaces;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Objects;

/** An output stream that writes a file on the node's disk. Neither flushing nor closing makes the bytes durable. */
@Replaces(FileOutputStream.class)
public class GuestFileOutputStream extends OutputStream {
    private final GuestFileDescriptor descriptor;

    public GuestFileOutputStream(String name) throws FileNotFoundException {
        this(name, false);
    }

    public GuestFileOutputStream(String name, boolean append) throws FileNotFoundException {
        this(new File(name), append);
    }

    public GuestFileOutputStream(File file) throws FileNotFoundException {
        this(file, false);
    }

    public GuestFileOutputStream(File file, boolean append) throws FileNotFoundException {
        this(OpenFile.forStream(NodeFiles.pathOf(file), WRITE, CREATE, append ? APPEND : TRUNCATE_EXISTING));
    }

    public GuestFileOutputStream(GuestFileDescriptor descriptor) {
        this.descriptor = Objects.requireNonNull(descriptor);
    }

    GuestFileOutputStream(OpenFile file) {
        this(new GuestFileDescriptor(file));
    }

    public final GuestFileDescriptor getFD() {
        return descriptor;
    }

    public FileChannel getChannel() {
        return descriptor.channel();
    }

    @Override
    public void write(int value) throws IOException {
        descriptor.file().write(ByteBuffer.wrap(new byte[] {(byte) value}));
    }

    @Override
    public void write(byte[] bytes) throws IOException {
        descriptor.file().write(ByteBuffer.wrap(bytes));
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        descriptor.file().write(ByteBuffer.wrap(bytes, offset, length));
    }

    @Override
    public void close() throws IOException {
        descriptor.close();
    }
}
