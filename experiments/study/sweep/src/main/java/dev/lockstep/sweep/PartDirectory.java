package dev.lockstep.sweep;

import dev.lockstep.store.AtomicFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The hidden directory for the parts of an export. It is named after the export, so that the next export to that file
 * removes what a killed process left. A lock distinguishes that from the parts of an export in progress.
 */
final class PartDirectory implements Closeable {

    private static final String PREFIX = ".lockstep-";
    private static final String LOCK = "lock";

    /** Keeps the name within the 255 bytes of most file systems. */
    private static final int MAX_NAME_CODE_POINTS = 50;

    private final Path path;
    private final @Nullable FileChannel lock;

    private PartDirectory(Path path, @Nullable FileChannel lock) {
        this.path = path;
        this.lock = lock;
        path.toFile().deleteOnExit();
        path.resolve(LOCK).toFile().deleteOnExit();
    }

    /** Returns the directory of an export, or one with a random name if that is in use or cannot be locked. */
    static PartDirectory of(Path export) throws IOException {
        Path parent = Objects.requireNonNull(export.toAbsolutePath().getParent());
        AtomicFiles.createDirectories(parent);
        StringBuilder name = new StringBuilder(PREFIX);
        String.valueOf(export.getFileName())
                .codePoints()
                .limit(MAX_NAME_CODE_POINTS)
                .forEach(name::appendCodePoint);
        Path named = parent.resolve(name.toString());
        FileChannel lock = claim(named);
        return new PartDirectory(lock != null ? named : Files.createTempDirectory(parent, PREFIX), lock);
    }

    /** Locks the directory and deletes its parts, or returns null. */
    private static @Nullable FileChannel claim(Path directory) throws IOException {
        FileChannel channel = null;
        try {
            if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
                Files.createDirectory(directory);
            }
            channel = FileChannel.open(directory.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (channel.tryLock() != null) {
                try (DirectoryStream<Path> stale = Files.newDirectoryStream(directory, "[0-9]*.tmp")) {
                    for (Path part : stale) {
                        Files.delete(part);
                    }
                }
                return channel;
            }
        } catch (IOException | OverlappingFileLockException unavailable) {
            // if the parent is at fault, creating the other directory reports it
        }
        if (channel != null) {
            channel.close();
        }
        return null;
    }

    Path part(int number) {
        return path.resolve(number + ".tmp");
    }

    /** Removes the directory, whose parts must have been deleted. */
    @Override
    public void close() throws IOException {
        if (lock != null) {
            if (!lock.isOpen()) {
                return; // the name may belong to another export by now
            }
            try (lock) {
                Files.deleteIfExists(path.resolve(LOCK));
            }
        }
        Files.deleteIfExists(path);
    }
}
