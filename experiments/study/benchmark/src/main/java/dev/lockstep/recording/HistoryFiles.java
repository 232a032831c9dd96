package dev.lockstep.recording;

import dev.lockstep.data.InvalidInputException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The file locations of a run database.
 *
 * @param store the database file
 */
public record HistoryFiles(Path store) {

    /** The name that disables the run database. */
    public static final String NONE = "none";

    private static final String DEFAULT = ".lockstep/history.duckdb";
    private static final String PROPERTY = "lockstep.history";
    private static final String VARIABLE = "LOCKSTEP_HISTORY";

    /**
     * Locates the run database. It uses the first of these that is set: {@code file}, the system property
     * {@code lockstep.history}, and the environment variable {@code LOCKSTEP_HISTORY}. The default is
     * {@code .lockstep/history.duckdb} in the working directory.
     *
     * @return empty if the name is {@link #NONE}
     * @throws InvalidInputException if the name is not a valid file path
     */
    public static Optional<HistoryFiles> named(@Nullable String file) {
        String name = Stream.of(
                        Optional.ofNullable(file),
                        Optional.ofNullable(System.getProperty(PROPERTY)),
                        Optional.ofNullable(System.getenv(VARIABLE)))
                .flatMap(Optional::stream)
                .findFirst()
                .orElse(DEFAULT);
        if (name.equals(NONE)) {
            return Optional.empty();
        }
        try {
            Path path = Path.of(name);
            if (!name.isBlank() && path.getFileName() != null) {
                requireNotDirectory(path);
                return Optional.of(new HistoryFiles(path));
            }
        } catch (InvalidPathException e) {
            throw new InvalidInputException("history=" + name + " must be a file, or " + NONE, e);
        }
        throw new InvalidInputException("history=" + name + " must be a file, or " + NONE);
    }

    private static void requireNotDirectory(Path path) {
        if (Files.isDirectory(path)) {
            throw new InvalidInputException("history=" + path + " must be a file, but is a directory");
        }
    }

    /** Returns the directory in which sessions spool their runs until they are imported. */
    public Path spool() {
        return sibling(".spool");
    }

    /** Returns the file that a process locks while it uses the database. */
    public Path lock() {
        return sibling(".lock");
    }

    private Path sibling(String suffix) {
        return store.resolveSibling(store.getFileName() + suffix);
    }
}
