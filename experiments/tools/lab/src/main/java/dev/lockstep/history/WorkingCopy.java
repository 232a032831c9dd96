package dev.lockstep.history;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.lockstep.store.AtomicFiles;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;

/** A temporary copy of a database that DuckDB cannot change in place; see {@link DuckDbPaths#supportsLog}. */
final class WorkingCopy implements AutoCloseable {

    private final Path original;
    private final Path directory;

    private WorkingCopy(Path original, Path directory) {
        this.original = original;
        this.directory = directory;
    }

    /** Copies a database, if it exists. */
    static WorkingCopy of(Path original) throws IOException {
        WorkingCopy copy = new WorkingCopy(original, Files.createTempDirectory("lockstep-history"));
        try {
            if (Files.exists(original)) {
                Files.copy(original, copy.file());
            }
            return copy;
        } catch (IOException e) {
            copy.close();
            throw e;
        }
    }

    Path file() {
        return directory.resolve("history.duckdb");
    }

    /** Replaces the original atomically. The copy must have been checkpointed. */
    void save() {
        AtomicFiles.write(original, channel -> Files.copy(file(), Channels.newOutputStream(channel)));
    }

    @Override
    public void close() {
        try {
            MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
        } catch (IOException e) {
            // the original is up to date, and only temporary files remain
        }
    }
}
