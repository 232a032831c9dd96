package dev.lockstep.history;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.recording.HistoryFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An exclusive inter-process lock on the run database. The operating system releases it if the holder dies. */
final class StoreLock implements AutoCloseable {

    private static final long RETRY_INTERVAL_MILLIS = 100;

    private final FileChannel channel;

    private StoreLock(FileChannel channel) {
        this.channel = channel;
    }

    /**
     * Acquires the lock, waiting up to the given timeout.
     *
     * @param messages receives one notice if the lock is contended
     * @throws InvalidInputException if the timeout expires, or the directory is not writable
     */
    static StoreLock acquire(HistoryFiles files, Duration timeout, Consumer<String> messages) {
        try {
            Path folder = files.lock().toAbsolutePath().getParent();
            if (folder != null) {
                Files.createDirectories(folder);
            }
            FileChannel channel = FileChannel.open(files.lock(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            try {
                await(channel, files, timeout, messages);
                return new StoreLock(channel);
            } catch (IOException | InvalidInputException e) {
                channel.close();
                throw e;
            }
        } catch (IOException e) {
            throw new InvalidInputException(
                    "the history " + files.store() + " cannot be used: its lock "
                            + files.lock().getFileName() + " cannot be written (" + e + ")",
                    e);
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new IllegalStateException("cannot release the history lock", e);
        }
    }

    private static void await(FileChannel channel, HistoryFiles files, Duration timeout, Consumer<String> messages)
            throws IOException {
        long startNanos = System.nanoTime();
        boolean isNotified = false;
        while (tryLock(channel) == null) {
            if (System.nanoTime() - startNanos >= timeout.toNanos()) {
                throw new InvalidInputException("the history " + files.store()
                        + " is still locked by another process after " + timeout.toSeconds() + " s");
            }
            if (!isNotified) {
                messages.accept("waiting for another process that uses the history " + files.store());
                isNotified = true;
            }
            pause();
        }
    }

    private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException heldByThisProcess) {
            return null;
        }
    }

    private static void pause() {
        try {
            Thread.sleep(RETRY_INTERVAL_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InvalidInputException("interrupted while waiting for the history lock", e);
        }
    }
}
