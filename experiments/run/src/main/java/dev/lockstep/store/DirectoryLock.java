package dev.lockstep.store;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An exclusive lock on an output directory, across processes and across the threads of one JVM. The operating system
 * releases the lock when its process dies. The lock file is deleted on release; a stale one left by a killed process
 * has no effect.
 */
@Internal
public final class DirectoryLock implements AutoCloseable {

    /** The name of the lock file in a directory of results. */
    public static final String FILE = ".lockstep.lock";

    /**
     * The lock files in use in this JVM. POSIX releases a process's lock when any descriptor of the file is closed, so a second
     * caller must be rejected before it opens the file.
     */
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path directory;
    private final Path file;
    private final List<FileChannel> channels = new ArrayList<>();
    private boolean isOwner;
    private boolean isClosed;

    private DirectoryLock(Path directory, Path file) {
        this.directory = directory;
        this.file = file;
    }

    /**
     * Creates a directory of results if necessary, and locks it.
     *
     * @param warnings is notified if the file system has no locks, in which case other processes are not excluded
     * @throws InvalidInputException if the directory is in use or cannot be written
     */
    public static DirectoryLock acquire(Path directory, Consumer<String> warnings) {
        return acquire(directory, FILE, warnings, FileChannel::tryLock);
    }

    /** Locks a directory of results, and prints warnings on standard error. */
    public static DirectoryLock acquire(Path directory) {
        return acquire(directory, FILE);
    }

    /** Locks the files that the lock file {@code name} guards, independently of results in the same directory. */
    public static DirectoryLock acquire(Path directory, String name) {
        return acquire(directory, name, warning -> System.err.println("lockstep: " + warning), FileChannel::tryLock);
    }

    static DirectoryLock acquire(Path directory, String name, Consumer<String> warnings, Locking locking) {
        try {
            AtomicFiles.createDirectories(directory);
            Path file = directory.toRealPath().resolve(name);
            if (!HELD.add(file)) {
                throw inUse(directory);
            }
            DirectoryLock lock = new DirectoryLock(directory, file);
            try {
                while (!lock.tryAcquire(warnings, locking)) {
                    lock.closeChannels();
                }
                return lock;
            } catch (IOException | RuntimeException e) {
                lock.close();
                throw e;
            }
        } catch (IOException e) {
            throw new InvalidInputException("cannot write to " + directory + ": " + AtomicFiles.reason(e), e);
        }
    }

    /** Returns the directory as the caller specified it. */
    public Path directory() {
        return directory;
    }

    /** Returns false if the previous owner deleted the file between opening and locking it. */
    private boolean tryAcquire(Consumer<String> warnings, Locking locking) throws IOException {
        FileChannel channel = open();
        try {
            if (locking.tryLock(channel) == null) {
                throw inUse(directory);
            }
        } catch (OverlappingFileLockException heldByAnotherClassLoader) {
            throw inUse(directory);
        } catch (IOException unsupported) {
            warnings.accept("directory=" + directory + " cannot be locked (" + unsupported.getMessage()
                    + "): make sure that no other process writes to it");
            isOwner = true;
            return true;
        }
        try {
            // the JVM detects an overlap by inode, so this throws if and only if the path still names the locked file
            locking.tryLock(open());
            return false;
        } catch (OverlappingFileLockException sameFile) {
            isOwner = true;
            return true;
        }
    }

    private FileChannel open() throws IOException {
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        channels.add(channel);
        return channel;
    }

    private static InvalidInputException inUse(Path directory) {
        return new InvalidInputException(
                "directory=" + directory + " is in use by another run: wait for it to finish or use another directory");
    }

    /** Releases the lock. Further calls have no effect. */
    @Override
    public synchronized void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        try {
            if (isOwner) {
                // while still locked, or the next owner's file could be deleted
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            // the next owner reuses the file
        } finally {
            closeChannels();
            HELD.remove(file);
        }
    }

    private void closeChannels() {
        for (FileChannel channel : channels) {
            try {
                channel.close();
            } catch (IOException e) {
                // nothing was written, and the descriptor is released in any case
            }
        }
        channels.clear();
    }

    /** The system call, which tests replace to model a file system without locks. */
    @FunctionalInterface
    interface Locking {
        @Nullable
        FileLock tryLock(FileChannel channel) throws IOException;
    }
}
