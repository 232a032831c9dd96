package dev.lockstep.threads.files;

import dev.lockstep.threads.scheduler.GuestRuntime;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.io.FileDescriptor;
import java.io.IOException;
import java.io.SyncFailedException;
import java.nio.channels.FileChannel;
import org.jspecify.annotations.Nullable;

/**
 * A descriptor for an open file on the node's disk. Closing any stream or channel that uses the descriptor closes all
 * of them.
 */
@Replaces(FileDescriptor.class)
@SuppressWarnings("ConstantField") // the field names must match the JDK's
public final class GuestFileDescriptor {
    public static final GuestFileDescriptor in = new GuestFileDescriptor(0);
    public static final GuestFileDescriptor out = new GuestFileDescriptor(1);
    public static final GuestFileDescriptor err = new GuestFileDescriptor(2);

    /** Libraries read this field and the next by reflection, to pass them to native code. */
    @SuppressWarnings("UnusedVariable")
    private int fd;

    @SuppressWarnings({"UnusedVariable", "FieldCanBeStatic"})
    private final long handle = -1;

    private final @Nullable OpenFile file;
    private final @Nullable FileChannel channel;

    /** Creates an invalid descriptor. */
    public GuestFileDescriptor() {
        this(-1);
    }

    private GuestFileDescriptor(int fd) {
        this.fd = fd;
        file = null;
        channel = null;
    }

    GuestFileDescriptor(OpenFile file) {
        this(file, new NodeFileChannel(file, true));
    }

    GuestFileDescriptor(OpenFile file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
        fd = GuestRuntime.isGuestThread()
                ? Incarnation.current().service(Numbers.class, Numbers::new).of(file)
                : -1;
    }

    public boolean valid() {
        return file != null && file.isOpen();
    }

    public void sync() throws SyncFailedException {
        try {
            file().sync();
        } catch (IOException e) {
            SyncFailedException failure = new SyncFailedException("sync failed");
            failure.initCause(e);
            throw failure;
        }
    }

    OpenFile file() {
        return present(file);
    }

    FileChannel channel() {
        return present(channel);
    }

    void close() throws IOException {
        if (channel != null) {
            fd = -1;
            channel.close();
        }
    }

    private static <T> T present(@Nullable T part) {
        if (part == null) {
            throw Incarnation.current().reject("it uses a descriptor that is not a file (such as FileDescriptor.out)");
        }
        return part;
    }

    /** Numbers the descriptors of an incarnation, after the three standard streams. */
    private static final class Numbers {
        private int last = 2;
        private @Nullable OpenFile lastFile;

        /** A stream and its channel have a descriptor each, with the same number. */
        @SuppressWarnings("ReferenceEquality")
        int of(OpenFile file) {
            if (file != lastFile) {
                lastFile = file;
                last++;
            }
            return last;
        }
    }
}
