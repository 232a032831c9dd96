package dev.lockstep.threads.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.NonReadableChannelException;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.OverlappingFileLockException;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** A channel that takes no real lock, so that other guest threads can use and close it while one waits for a sync. */
final class NodeFileChannel extends FileChannel {
    private static final int TRANSFER_BYTES = 64 * 1024;

    private final OpenFile file;
    private final boolean isInterruptible;

    /** Libraries read this field of the JDK's channel by reflection. */
    @SuppressWarnings("UnusedVariable")
    private final GuestFileDescriptor fd;

    NodeFileChannel(OpenFile file, boolean isInterruptible) {
        fd = new GuestFileDescriptor(file, this);
        this.file = file;
        this.isInterruptible = isInterruptible;
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        return readable().read(target);
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        requireNonNegative("position", position);
        return readable().read(target, position);
    }

    @Override
    public long read(ByteBuffer[] targets, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, targets.length);
        long total = 0;
        for (int i = offset; i < offset + length; i++) {
            int count = read(targets[i]);
            if (count < 0) {
                return total == 0 ? -1 : total;
            }
            total += count;
        }
        return total;
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        return (int) writable().write(source);
    }

    @Override
    public int write(ByteBuffer source, long position) throws IOException {
        requireNonNegative("position", position);
        return writable().write(source, position);
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, sources.length);
        return writable().write(Arrays.copyOfRange(sources, offset, offset + length));
    }

    @Override
    public long position() throws IOException {
        return usable().position();
    }

    @Override
    public FileChannel position(long position) throws IOException {
        requireNonNegative("position", position);
        usable().seek(position);
        return this;
    }

    @Override
    public long size() throws IOException {
        return usable().size();
    }

    @Override
    public FileChannel truncate(long size) throws IOException {
        requireNonNegative("size", size);
        long position = writable().position();
        file.resize(Math.min(size, file.size()));
        file.seek(Math.min(position, size));
        return this;
    }

    @Override
    public void force(boolean metaData) throws IOException {
        usable().sync();
        closeIfInterrupted();
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        requireNonNegative("position", position);
        requireNonNegative("count", count);
        long length = Math.min(count, readable().size() - position);
        long done = 0;
        while (done < length) {
            ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(TRANSFER_BYTES, length - done));
            if (read(buffer, position + done) < 0) {
                break;
            }
            done += target.write(buffer.flip());
            if (buffer.hasRemaining()) {
                break;
            }
        }
        return done;
    }

    @Override
    public long transferFrom(ReadableByteChannel source, long position, long count) throws IOException {
        requireNonNegative("position", position);
        requireNonNegative("count", count);
        if (position > writable().size()) {
            return 0;
        }
        long length =
                source instanceof NodeFileChannel other ? Math.min(count, other.size() - other.position()) : count;
        long done = 0;
        while (done < length) {
            ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(TRANSFER_BYTES, length - done));
            if (source.read(buffer) <= 0) {
                break;
            }
            done += write(buffer.flip(), position + done);
        }
        return done;
    }

    @Override
    public MappedByteBuffer map(MapMode mode, long position, long size) throws IOException {
        if (!List.of(MapMode.READ_ONLY, MapMode.READ_WRITE, MapMode.PRIVATE).contains(mode)) {
            throw new UnsupportedOperationException("mode=" + mode + " needs persistent memory");
        }
        requireNonNegative("position", position);
        if (size < 0 || size > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("size=" + size + " must be between 0 and Integer.MAX_VALUE");
        }
        OpenFile mapped = mode.equals(MapMode.READ_ONLY) ? readable() : writable();
        if (position > readable().size() - size) {
            file.resize(position + size);
        }
        return mapped.map(mode, position, (int) size);
    }

    /** Never blocks, because no other process uses the node's files. */
    @Override
    public FileLock lock(long position, long size, boolean shared) throws IOException {
        Inode inode = (shared ? readable() : writable()).inode();
        NodeFileLock lock = new NodeFileLock(this, inode, position, size, shared);
        if (inode.locks.stream().anyMatch(held -> held.overlaps(position, size))) {
            throw new OverlappingFileLockException();
        }
        inode.locks.add(lock);
        return lock;
    }

    @Override
    public FileLock tryLock(long position, long size, boolean shared) throws IOException {
        return lock(position, size, shared);
    }

    @Override
    protected void implCloseChannel() {
        file.inode().locks.removeIf(lock -> lock.channel() == this);
        file.close();
    }

    private OpenFile readable() throws IOException {
        if (!usable().isReadable()) {
            throw new NonReadableChannelException();
        }
        return file;
    }

    private OpenFile writable() throws IOException {
        if (!usable().isWritable()) {
            throw new NonWritableChannelException();
        }
        return file;
    }

    private OpenFile usable() throws IOException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
        closeIfInterrupted();
        return file;
    }

    private void closeIfInterrupted() throws IOException {
        if (isInterruptible && file.volume().isInterrupted()) {
            close();
            throw new ClosedByInterruptException();
        }
    }

    private static void requireNonNegative(String name, long value) {
        if (value < 0) {
            throw new IllegalArgumentException(name + "=" + value + " must not be negative");
        }
    }
}
