package dev.lockstep.threads.files;

import dev.lockstep.threads.substitution.Replaces;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;

/** An input stream that reads a file on the node's disk. */
@Replaces(FileInputStream.class)
public class GuestFileInputStream extends InputStream {
    private final GuestFileDescriptor descriptor;

    public GuestFileInputStream(String name) throws FileNotFoundException {
        this(new File(name));
    }

    public GuestFileInputStream(File file) throws FileNotFoundException {
        this(new GuestFileDescriptor(OpenFile.forStream(NodeFiles.pathOf(file), StandardOpenOption.READ)));
    }

    public GuestFileInputStream(GuestFileDescriptor descriptor) {
        this.descriptor = descriptor.equals(GuestFileDescriptor.in) ? standardInput() : descriptor;
    }

    private static GuestFileDescriptor standardInput() {
        try {
            return new GuestFileDescriptor(
                    OpenFile.forStream(NodeFiles.pathOf(new File("/dev/null")), StandardOpenOption.READ));
        } catch (FileNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    public final GuestFileDescriptor getFD() {
        return descriptor;
    }

    public FileChannel getChannel() {
        return descriptor.channel();
    }

    @Override
    public int read() throws IOException {
        return descriptor.file().read();
    }

    @Override
    public int read(byte[] bytes) throws IOException {
        return descriptor.file().read(ByteBuffer.wrap(bytes));
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        return descriptor.file().read(ByteBuffer.wrap(bytes, offset, length));
    }

    /** Skips backward or past the end of the file if requested, like the JDK class. */
    @Override
    public long skip(long count) throws IOException {
        OpenFile file = descriptor.file();
        file.seek(file.position() + count);
        return count;
    }

    @Override
    public int available() throws IOException {
        OpenFile file = descriptor.file();
        return (int) Math.min(Integer.MAX_VALUE, Math.max(0, file.size() - file.position()));
    }

    @Override
    public void close() throws IOException {
        descriptor.close();
    }
}
