package dev.lockstep.sweep;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.lockstep.node.Internal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A new directory for the files of one real run. Closing it deletes them. */
@Internal
public record ScratchDirectory(Path path) implements AutoCloseable {

    /**
     * Creates a directory, and its parent if necessary.
     *
     * @param setting what precedes the parent in an error message
     * @throws IllegalArgumentException if the parent is not writable
     */
    public static ScratchDirectory in(String setting, Path parent) {
        try {
            return new ScratchDirectory(Files.createTempDirectory(
                    Files.isDirectory(parent) ? parent : Files.createDirectories(parent), "lockstep-"));
        } catch (IOException e) {
            throw new IllegalArgumentException(setting + parent + " must be a writable directory: " + e, e);
        }
    }

    @Override
    public void close() {
        try {
            MoreFiles.deleteRecursively(path, RecursiveDeleteOption.ALLOW_INSECURE);
        } catch (IOException e) {
            System.err.println("lockstep: cannot delete " + path + ": " + e);
        }
    }
}
