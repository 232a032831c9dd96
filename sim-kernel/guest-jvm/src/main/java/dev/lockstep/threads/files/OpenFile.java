package dev.lockstep.threads.files;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.lockstep.threads.scheduler.GapTracker;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.StandardOpenOption;
import java.util.Set;

/** An open file description: an inode, an access mode and a position. A stream and its channel share one instance. */
final class OpenFile {
    private final NodePath path;
    private final Volume volume;
    private final Inode inode;
    private final boolean isReadable;
    private final boolean isWritable;
    private final boolean isAppending;
    private final boolean isSynchronous;
    private long position;
    private boolean isOpen = true;

    /** Opens a file like {@code FileChannel.open}. A directory may be opened for reading, so that it can be fsynced. */
    OpenFile(NodePath path, Set<? extends OpenOption> options, int mode) throws IOException {
        this.path = path;
        volume = path.volume();
        isAppending = options.contains(APPEND);
        isWritable = isAppending || options.contains(WRITE);
        isReadable = options.contains(READ) || !isWritable;
        isSynchronous = options.contains(SYNC) || options.contains(DSYNC);
        validate(options);
        inode = findOrCreate(options, mode);
        if (inode.target != null) {
            throw Volume.tooManyLinks(path);
        }
        if (isWritable && inode.isDirectory) {
            throw new FileSystemException(path.toString(), null, "Is a directory");
        }
        if (isWritable && inode.isSystem() && !inode.isDevice()) {
            throw Volume.readOnly(path);
        }
        if (isWritable && options.contains(TRUNCATE_EXISTING) && inode.content.size() > 0) {
            volume.resize(path, inode, 0);
        }
        if (options.contains(DELETE_ON_CLOSE)) {
            // as the JDK does on Linux
            volume.delete(path);
        }
    }

    private Inode findOrCreate(Set<? extends OpenOption> options, int mode) throws IOException {
        boolean followsLink = !options.contains(LinkOption.NOFOLLOW_LINKS);
        if (isWritable && options.contains(CREATE_NEW)) {
            return volume.createFile(path, mode);
        }
        if (isWritable && options.contains(CREATE) && volume.find(path, followsLink) == null) {
            boolean isDanglingLink = volume.find(path, false) != null;
            return volume.createFile(isDanglingLink ? path.canonical() : path, mode);
        }
        return volume.existing(path, followsLink);
    }

    /** Opens a file for a {@code java.io} class, which reports every failure as a {@code FileNotFoundException}. */
    static OpenFile forStream(NodePath path, OpenOption... options) throws FileNotFoundException {
        String reason;
        try {
            OpenFile file = new OpenFile(path, Set.of(options), Inode.FILE_MODE);
            if (!file.inode.isDirectory) {
                return file;
            }
            reason = path.toString().isEmpty() ? "No such file or directory" : "Is a directory";
        } catch (IOException e) {
            reason = reasonOf(e);
        }
        throw new FileNotFoundException(path + " (" + reason + ")");
    }

    /** Returns the message that the operating system would give for the error. */
    static String reasonOf(IOException e) {
        if (e instanceof NoSuchFileException) {
            return "No such file or directory";
        }
        return String.valueOf(e instanceof FileSystemException failure ? failure.getReason() : e.getMessage());
    }

    private void validate(Set<? extends OpenOption> options) {
        if (isAppending && (isReadable || options.contains(TRUNCATE_EXISTING))) {
            throw new IllegalArgumentException("APPEND is not allowed with READ or TRUNCATE_EXISTING");
        }
        for (OpenOption option : options) {
            if (!(option instanceof StandardOpenOption || option instanceof LinkOption)) {
                throw GapTracker.refuse(
                        UnsupportedOperationException::new, "it opens a file with the option " + option);
            }
        }
    }

    Inode inode() {
        return inode;
    }

    Volume volume() {
        return volume;
    }

    boolean isReadable() {
        return isReadable;
    }

    boolean isWritable() {
        return isWritable;
    }

    boolean isOpen() {
        return isOpen;
    }

    long size() throws IOException {
        requireOpen();
        return inode.content.size();
    }

    long position() throws IOException {
        requireOpen();
        return isAppending ? size() : position;
    }

    void seek(long newPosition) throws IOException {
        requireOpen();
        if (newPosition < 0) {
            throw new IOException("Negative seek offset");
        }
        position = newPosition;
    }

    /** Returns the next byte, or -1 at the end of the file. */
    int read() throws IOException {
        ByteBuffer one = ByteBuffer.allocate(1);
        return read(one) < 0 ? -1 : Byte.toUnsignedInt(one.get(0));
    }

    /** Returns the number of bytes read, or -1 at the end of the file. */
    int read(ByteBuffer target) throws IOException {
        int count = read(target, position);
        position += Math.max(0, count);
        return count;
    }

    int read(ByteBuffer target, long offset) throws IOException {
        if (!target.hasRemaining()) {
            return 0;
        }
        require(isReadable);
        if (inode.isDirectory) {
            throw new IOException("Is a directory");
        }
        int count = volume.read(inode, offset, target);
        return count == 0 ? -1 : count;
    }

    /** Writes the buffers in order, without interleaving with other threads' writes. */
    long write(ByteBuffer... sources) throws IOException {
        long total = 0;
        for (ByteBuffer source : sources) {
            int count = store(source, position);
            position += count;
            total += count;
        }
        syncIfSynchronous(total > 0);
        return total;
    }

    int write(ByteBuffer source, long offset) throws IOException {
        int count = store(source, offset);
        syncIfSynchronous(count > 0);
        return count;
    }

    void resize(long size) throws IOException {
        require(isWritable);
        if (size < 0) {
            throw new IOException("Invalid argument");
        }
        if (size != size()) {
            volume.resize(path, inode, size);
        }
        position = Math.min(position, size);
    }

    MappedByteBuffer map(FileChannel.MapMode mode, long offset, int length) {
        return (MappedByteBuffer) volume.mappings().map(path, inode, mode, offset, length);
    }

    void sync() throws IOException {
        requireOpen();
        volume.sync(inode);
    }

    void close() {
        isOpen = false;
    }

    private int store(ByteBuffer source, long offset) throws IOException {
        int count = source.remaining();
        if (count > 0) {
            require(isWritable);
            volume.write(path, inode, isAppending ? size() : offset, source);
        }
        return count;
    }

    /** Must be the last step of a write, because other threads may use this file during the sync. */
    private void syncIfSynchronous(boolean hasWritten) throws IOException {
        if (isSynchronous && hasWritten) {
            volume.sync(inode);
        }
    }

    private void require(boolean hasAccess) throws IOException {
        requireOpen();
        if (!hasAccess) {
            throw new IOException("Bad file descriptor");
        }
    }

    private void requireOpen() throws IOException {
        if (!isOpen) {
            throw new IOException("Stream Closed");
        }
    }
}
